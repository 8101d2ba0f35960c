/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LOAD_SOCKET_H
#define LOAD_SOCKET_H

#include <cstdint>
#include <memory>
#include <openssl/ssl.h>
#include <string>
#include <string_view>

namespace mqttload
{

/// An open file descriptor, which it closes.
class Descriptor
{
  public:
    /// @param number the result of the system call @p call @throws std::system_error if it is -1
    Descriptor(int number, const char* call);
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    ~Descriptor();

    int Get() const;

  private:
    int m_number;
};

/**
 * @brief A non-blocking TCP connection to a port on loopback, with or without TLS.
 *
 * All errors are std::runtime_error.
 */
class LoadSocket
{
  public:
    /// @param tls null: plain TCP @param noDelay whether it has TCP_NODELAY
    LoadSocket(uint16_t port, SSL_CTX* tls, bool noDelay);

    int GetDescriptor() const;

    /// Writes @p bytes, and keeps what the socket does not take for Flush.
    void Write(std::string_view bytes);
    void Flush();
    bool HasBacklog() const;

    /// @return the bytes that were read into @p buffer; empty if there are none now.
    std::string_view Read(std::string& buffer);
    bool HasPending() const; //!< whether TLS has buffered bytes, which epoll does not report
    bool HasEnded() const;   //!< whether Read has found the connection closed

  private:
    std::size_t WriteSome(std::string_view bytes); //!< @return [B] taken
    bool WouldBlock(int result) const;             //!< of a read or write that transferred nothing

    Descriptor m_descriptor;
    std::unique_ptr<SSL, decltype(&SSL_free)> m_tls{nullptr, SSL_free};
    std::string m_backlog;
    bool m_hasEnded{false};
};

} // namespace mqttload

#endif /* LOAD_SOCKET_H */
