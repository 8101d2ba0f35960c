/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// The peer of verification-round by whole messages: the same messages, moved by SimGrid's flows.
// Each device is an actor of S4U with a link of its own, of the same rate and delay. There is no
// MQTT, no cryptography, no work for machines, and the switches are left out.
//
//     simgrid-round --devices=N --rounds=N [SimGrid's options]

#include "round-measurement.h"

#include <simgrid/s4u.hpp>
#include <simgrid/version.h>
#include <string>
#include <vector>

namespace s4u = simgrid::s4u;

namespace
{

// The MQTT packets of verification-round, with the headers of TCP/IP, roughly.
constexpr uint64_t QUESTION = 380; //!< [B]
constexpr uint64_t ANSWER = 90;    //!< [B]

/// The rounds of one sender, which lives on the first device.
class Rounds
{
  public:
    Rounds(uint32_t devices, uint32_t rounds)
        : m_rounds(rounds),
          m_zone(s4u::create_star_zone("network")),
          m_broker(s4u::Mailbox::by_name("broker")),
          m_sender(s4u::Mailbox::by_name("sender"))
    {
        Start(m_broker, AddHost("broker", "10Gbps", "0ms"), [this] { Relay(); });
        for (uint32_t i = 1; i <= devices; ++i)
        {
            const std::string name = "device" + std::to_string(i);
            auto* mailbox = m_devices.emplace_back(s4u::Mailbox::by_name(name));
            Start(mailbox, AddHost(name, "1Gbps", "5ms"), [this, mailbox] { Answer(mailbox); });
        }
        Start(m_sender, s4u::Host::by_name("device1"), [this] { Ask(); });
        m_zone->seal();
    }

    ns3::iotledger::RoundMeasurement measurement;

  private:
    s4u::Host* AddHost(const std::string& name, const std::string& rate, const std::string& delay)
    {
        auto* host = m_zone->create_host(name, "1Gf")->seal();
        const s4u::LinkInRoute link(m_zone->create_link(name, rate)->set_latency(delay)->seal());
        m_zone->add_route(host->get_netpoint(), nullptr, nullptr, nullptr, {link});
        return host;
    }

    /// Starts an actor. Messages travel to its mailbox before it asks for them, as to a socket.
    static void Start(s4u::Mailbox* mailbox, s4u::Host* host, const std::function<void()>& program)
    {
        mailbox->set_receiver(s4u::Actor::create(mailbox->get_name(), host, program));
    }

    void Send(s4u::Mailbox* to, uint64_t size)
    {
        to->put_init(this, size)->detach(); // SimGrid demands a payload; nobody reads it
    }

    static void Receive(s4u::Mailbox* own)
    {
        own->get<Rounds>();
    }

    void Ask()
    {
        s4u::this_actor::sleep_for(1); // all actors have started by then
        measurement.Begin();
        for (uint32_t round = 0; round < m_rounds; ++round)
        {
            Send(m_broker, QUESTION);
            for (std::size_t i = 0; i < m_devices.size(); ++i)
            {
                Receive(m_sender);
            }
        }
        measurement.End();
    }

    void Relay()
    {
        for (uint32_t round = 0; round < m_rounds; ++round)
        {
            Receive(m_broker);
            for (auto* device : m_devices)
            {
                Send(device, QUESTION);
            }
            for (std::size_t i = 0; i < m_devices.size(); ++i)
            {
                Receive(m_broker);
                Send(m_sender, ANSWER);
            }
        }
        Linger();
    }

    void Answer(s4u::Mailbox* own)
    {
        for (uint32_t round = 0; round < m_rounds; ++round)
        {
            Receive(own);
            Send(m_broker, ANSWER);
        }
        Linger();
    }

    /// Keeps an actor until the sender has ended, so that its own end is not measured.
    static void Linger()
    {
        s4u::Actor::self()->daemonize();
        s4u::this_actor::suspend();
    }

    uint32_t m_rounds;
    s4u::NetZone* m_zone;
    s4u::Mailbox* m_broker;
    s4u::Mailbox* m_sender;
    std::vector<s4u::Mailbox*> m_devices;
};

/// @return the number in the argument that begins with @p option, or else @p usual.
uint32_t
GetOption(const std::vector<std::string>& arguments, const std::string& option, uint32_t usual)
{
    for (const auto& argument : arguments)
    {
        if (argument.starts_with(option))
        {
            return std::stoul(argument.substr(option.size()));
        }
    }
    return usual;
}

} // namespace

int
main(int argc, char* argv[])
{
    s4u::Engine engine(&argc, argv);
    const std::vector<std::string> arguments(argv + 1, argv + argc);
    const uint32_t devices = GetOption(arguments, "--devices=", 100);
    const uint32_t rounds = GetOption(arguments, "--rounds=", 20);

    Rounds peer(devices, rounds);
    engine.run();
    peer.measurement.Print("simgrid-round", devices, rounds, SIMGRID_VERSION_STRING);
    return 0;
}
