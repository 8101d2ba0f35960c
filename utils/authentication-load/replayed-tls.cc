/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "replayed-tls.h"

#include "system-calls.h"

#include <cstring>
#include <openssl/rand.h>

namespace authenticationload
{

namespace
{

using Context = std::shared_ptr<SSL_CTX>;
using Session = std::shared_ptr<SSL_SESSION>;
using Connection = std::unique_ptr<SSL, decltype(&SSL_free)>;

int
DrawRepeatedBytes(unsigned char* bytes, int size)
{
    const int result = EVP_RAND_generate(RAND_get0_private(nullptr), bytes, size, 0, 0, nullptr, 0);
    std::memset(bytes, 0x5a, size);
    return result;
}

/// @param name of the file with its chain and key; empty: it has none
Context
MakeContext(const TlsOptions& options, const std::string& name, int verification)
{
    Context context(SSL_CTX_new(TLS_method()), SSL_CTX_free);
    auto* const raw = context.get();
    CheckOpenssl(SSL_CTX_set_min_proto_version(raw, options.version), "setting the version");
    CheckOpenssl(SSL_CTX_set_max_proto_version(raw, options.version), "setting the version");
    const std::string groups = options.group == "P-256" ? "P-256" : options.group + ":P-256";
    CheckOpenssl(SSL_CTX_set1_groups_list(raw, groups.c_str()), "setting the group");
    CheckOpenssl(SSL_CTX_load_verify_file(raw, (options.folder + "/root.pem").c_str()), "root.pem");
    if (!name.empty())
    {
        const std::string path = options.folder + "/" + name;
        CheckOpenssl(SSL_CTX_use_certificate_chain_file(raw, path.c_str()), name.c_str());
        CheckOpenssl(SSL_CTX_use_PrivateKey_file(raw, path.c_str(), SSL_FILETYPE_PEM),
                     name.c_str());
    }
    SSL_CTX_set_mode(raw, SSL_MODE_NO_AUTO_CHAIN); // or a chain of one would get the root too
    SSL_CTX_set_verify(raw, verification, nullptr);
    SSL_CTX_set_session_cache_mode(raw, SSL_SESS_CACHE_OFF); // tickets resume sessions
    const unsigned char application = 1;
    SSL_CTX_set_session_id_context(raw, &application, sizeof(application));
    SSL_CTX_set_read_ahead(raw, 1); // one read for a flight, instead of two for each record
    return context;
}

Connection
OpenInMemory(const Context& context)
{
    Connection connection(SSL_new(context.get()), SSL_free);
    SSL_set_bio(connection.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    return connection;
}

/// Lets @p sender continue its handshake. @return the flight that it sent to @p receiver
std::string
PassFlight(const Connection& sender, const Connection& receiver)
{
    const int result = SSL_do_handshake(sender.get());
    CheckOpenssl(result == 1 || SSL_get_error(sender.get(), result) == SSL_ERROR_WANT_READ,
                 "a handshake");
    BIO* const written = SSL_get_wbio(sender.get());
    std::string flight(BIO_ctrl_pending(written), '\0');
    const auto size = static_cast<int>(flight.size());
    BIO_read(written, flight.data(), size);
    BIO_write(SSL_get_rbio(receiver.get()), flight.data(), size);
    return flight;
}

/// @param session is resumed unless it is null, and is replaced by the new one
std::vector<RoundTrip>
RecordHandshake(const Context& ofClient, const Context& ofServer, Session& session)
{
    const auto client = OpenInMemory(ofClient);
    const auto server = OpenInMemory(ofServer);
    SSL_set_connect_state(client.get());
    SSL_set_accept_state(server.get());
    SSL_set_session(client.get(), session.get());
    std::vector<RoundTrip> roundTrips;
    while (!SSL_is_init_finished(server.get()))
    {
        std::string request = PassFlight(client, server);
        roundTrips.push_back({std::move(request), PassFlight(server, client).size()});
    }
    roundTrips.back().replySize = RoundTrip::UNTIL_CLOSED;
    CheckOpenssl(!session || SSL_session_reused(server.get()), "resuming a session");

    char byte = 0;
    SSL_read(client.get(), &byte, 1); // takes the tickets
    session.reset(SSL_SESSION_dup(SSL_get_session(client.get())), SSL_SESSION_free);
    return roundTrips;
}

} // namespace

ReplayedTls::ReplayedTls(const TlsOptions& options)
{
    static const RAND_METHOD REPEATING{nullptr,
                                       DrawRepeatedBytes,
                                       nullptr,
                                       nullptr,
                                       nullptr,
                                       nullptr};
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations" // the successor needs a whole provider
    CheckOpenssl(RAND_set_rand_method(&REPEATING), "replacing the random generator");
#pragma GCC diagnostic pop

    const int required = SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;
    server = MakeContext(options, "server.pem", options.isMutual ? required : SSL_VERIFY_NONE);
    const auto client = MakeContext(options, options.isMutual ? "client.pem" : "", required);
    Session session;
    roundTrips = RecordHandshake(client, server, session);
    if (options.isResumed)
    {
        roundTrips = RecordHandshake(client, server, session);
    }
}

} // namespace authenticationload
