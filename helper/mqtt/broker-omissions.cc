/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-omissions.h"

#include "ns3/boolean.h"
#include "ns3/host.h"
#include "ns3/mqtt-broker-options.h"
#include "ns3/mqtt-broker-profile.h"
#include "ns3/mqtt-broker.h"
#include "ns3/omission-recorder.h"
#include "ns3/pointer.h"
#include "ns3/scenario-point.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Estimates the size of mosquitto.db from samples of a broker's memory. The memory counts a
/// payload for each subscriber, but the file has it once (mosquitto 2.0.11, src/persist_write.c).
class DatabaseSize
{
  public:
    DatabaseSize(const MqttBroker& broker, const MqttBrokerProfile& profile)
        : m_broker(broker),
          m_profile(profile)
    {
    }

    /// @param unrouted what the broker has counted as received, but does not hold yet
    void Sample(const MqttHeld& unrouted)
    {
        const auto& statistics = m_broker.GetStatistics();
        const MqttHeld received{statistics.publishReceived - unrouted.messages,
                                statistics.publishBytesReceived - unrouted.bytes};
        if (received.messages < m_received.messages || received.bytes < m_received.bytes)
        {
            m_received = {}; // the broker has restarted
        }
        const uint64_t all = m_broker.GetMemory();
        const uint64_t memory =
            all - std::min(all, m_broker.GetConnectedClients() * m_profile.GetConnectionMemory());
        if (memory > m_memory)
        {
            m_bytes += EstimateGrowth(
                static_cast<double>(memory - m_memory),
                {received.messages - m_received.messages, received.bytes - m_received.bytes});
        }
        else if (memory < m_memory)
        {
            m_bytes *= static_cast<double>(memory) / static_cast<double>(m_memory);
        }
        m_memory = memory;
        m_received = received;
    }

    double Get() const //!< @return [B] at the last sample
    {
        return m_bytes;
    }

  private:
    /// @return [B] by how much the file grows if new messages take @p memory [B] more.
    double EstimateGrowth(double memory, const MqttHeld& received) const
    {
        // The chunks of src/persist.h, with a short topic and client id.
        constexpr double MESSAGE = 50; // [B] in addition to its payload
        constexpr double COPY = 30;    // [B] of an entry in a subscriber's queue
        if (received.messages == 0)
        {
            return memory; // a plug-in has published, or the broker has loaded the file
        }
        const uint64_t payload = received.bytes / received.messages;
        const double copies =
            memory / std::max(1.0, static_cast<double>(m_profile.GetQueuedMemory(1, payload)));
        const double messages = std::min(copies, static_cast<double>(received.messages));
        return messages * (MESSAGE + static_cast<double>(payload)) + copies * COPY;
    }

    const MqttBroker& m_broker;
    const MqttBrokerProfile& m_profile;
    MqttHeld m_received;  //!< until the last sample
    uint64_t m_memory{0}; //!< [B] of messages, at the last sample
    double m_bytes{0};
};

/**
 * Warns if messages would wait long for the saves of a real mosquitto, which serves no client
 * meanwhile (src/loop.c). Saves of durations d within a time T delay a message that arrives at
 * random by the sum of d * d / 2T on average (the mean residual time of renewal theory).
 *
 * Measured with mosquitto 2.0.11 on loopback, on a virtual machine with two cores. A message of QoS
 * 1 reached its subscriber after 0.17 ms. With a save at each change it took 0.56 ms, and 26 ms if
 * 5 MB were queued. During a save by SIGUSR1, a ping waited 17 to 28 ms at 3 MB, 20 to 53 ms at
 * 9 MB, and 0.32 to 0.42 s at 125 MB.
 */
class SaveDelay
{
  public:
    /// @param skippedChanges after which a real broker saves, but not the simulated one; 0: never
    SaveDelay(DatabaseSize size,
              const char* key,
              uint64_t skippedChanges,
              OmissionRecorder& omissions)
        : m_size(size),
          m_key(key),
          m_skippedChanges(skippedChanges),
          m_omissions(omissions)
    {
    }

    void HandleReceived(const MqttPublish& publish)
    {
        SampleIfDue({1, publish.payload.GetSize()});
        m_received += publish.qos > 0 || publish.retain ? 1 : 0;
        AddSkippedSave();
    }

    void HandleDelivered(const MqttPublish& publish)
    {
        m_delivered += publish.qos > 0 ? 1 : 0;
        SampleIfDue({});
        AddSkippedSave();
    }

    void HandleSaved()
    {
        m_size.Sample({});
        AddSave();
    }

  private:
    static constexpr double EMPTY_SAVE = 0.4e-3; //!< [s]
    static constexpr double SAVE_RATE = 250e6;   //!< [B/s]
    static constexpr double VISIBLE_WAIT =
        0.17e-3 / 5;                    //!< [s] a fifth of the latency without saves
    static constexpr double PERIOD = 1; //!< [s] between samples, and the shortest T

    void SampleIfDue(const MqttHeld& unrouted) // as it takes time for each subscriber
    {
        if (const double now = Simulator::Now().GetSeconds(); now >= m_sampled + PERIOD)
        {
            m_sampled = now;
            m_size.Sample(unrouted);
        }
    }

    /// The simulated broker skips the saves of autosaveChanges unless a fault can need them. To
    /// mosquitto, a message is a change when it is retained, queued or acknowledged.
    void AddSkippedSave()
    {
        if (m_skippedChanges > 0 &&
            std::max(m_received, m_delivered) / m_skippedChanges > m_skippedSaves)
        {
            ++m_skippedSaves;
            AddSave();
        }
    }

    void AddSave()
    {
        const double duration = EMPTY_SAVE + m_size.Get() / SAVE_RATE;
        const double now = Simulator::Now().GetSeconds();
        m_squares += duration * duration;
        if (!m_hasWarned && m_squares / (2 * std::max(PERIOD, now - m_began)) > VISIBLE_WAIT)
        {
            m_hasWarned = true;
            m_omissions.Add(m_key,
                            "the time to save. A real mosquitto serves no client meanwhile, and it "
                            "would save so much or so often that messages take longer than this");
        }
        if (now - m_began >= PERIOD) // so that a long run does not hide a peak
        {
            m_began = now;
            m_squares = 0;
        }
    }

    DatabaseSize m_size;
    const char* m_key;
    uint64_t m_skippedChanges;
    OmissionRecorder& m_omissions;
    uint64_t m_received{0};  //!< messages that are changes
    uint64_t m_delivered{0}; //!< likewise
    uint64_t m_skippedSaves{0};
    double m_sampled{0}; //!< [s]
    double m_began{0};   //!< [s] the start of T
    double m_squares{0}; //!< [s^2] of the durations of the saves since then
    bool m_hasWarned{false};
};

void
WatchSaves(const ScenarioPoint& scenario,
           MqttBroker& broker,
           const MqttBrokerProfile& profile,
           OmissionRecorder& omissions)
{
    const char* key = "mqtt.autosaveChanges";
    const uint64_t changes = scenario.Find(key) ? scenario.GetCount(key) : 0;
    PointerValue pointer;
    broker.GetAttribute("Options", pointer);
    const auto options = pointer.Get<MqttBrokerOptions>();
    const auto delay =
        std::make_shared<SaveDelay>(DatabaseSize(broker, profile),
                                    changes > 0 ? key : "mqtt.persistence",
                                    options && options->autosaveChanges > 0 ? 0 : changes,
                                    omissions);
    const auto receive = [delay](const std::string& /* client */,
                                 const MqttPublish& publish,
                                 uint32_t /* bytes */,
                                 const Time& /* arrived */) { delay->HandleReceived(publish); };
    const auto deliver = [delay](const std::string& /* client */,
                                 const MqttPublish& publish,
                                 uint32_t /* bytes */) { delay->HandleDelivered(publish); };
    broker.TraceConnectWithoutContext(
        "Received",
        MakeSink<const std::string&, const MqttPublish&, uint32_t, Time>(receive));
    broker.TraceConnectWithoutContext(
        "Delivered",
        MakeSink<const std::string&, const MqttPublish&, uint32_t>(deliver));
    broker.TraceConnectWithoutContext("Saved", MakeSink<>([delay] { delay->HandleSaved(); }));
}

void
WatchWebSocketMessages(MqttBroker& broker, OmissionRecorder& omissions)
{
    const auto deliver = [&omissions](const std::string& /* client */,
                                      const MqttPublish& /* publish */,
                                      uint32_t bytes) {
        if (bytes > WEBSOCKET_CHUNK)
        {
            omissions.Add("mqtt.webSocket", WEBSOCKET_STALLS);
        }
    };
    broker.TraceConnectWithoutContext(
        "Delivered",
        MakeSink<const std::string&, const MqttPublish&, uint32_t>(deliver));
}

} // namespace

void
WatchBrokerOmissions(const ScenarioPoint& scenario,
                     MqttBroker& broker,
                     const MqttBrokerProfile& profile,
                     OmissionRecorder& omissions)
{
    BooleanValue persistence;
    broker.GetAttribute("Persistence", persistence);
    if (persistence.Get())
    {
        WatchSaves(scenario, broker, profile, omissions);
    }
    if (scenario.GetFlag("mqtt.webSocket"))
    {
        WatchWebSocketMessages(broker, omissions);
    }

    const auto checkFilter = [&omissions](const std::string& /* client */,
                                          const std::string& filter) {
        if (filter.starts_with(OmissionList::LOAD_AVERAGE_TOPICS))
        {
            omissions.Add("", OmissionList::LOAD_AVERAGES);
        }
    };
    broker.TraceConnectWithoutContext(
        "Subscribed",
        MakeSink<const std::string&, const std::string&>(checkFilter));
}

void
CheckWebSocketLoad(const ScenarioPoint& scenario, const Host& host, OmissionRecorder& omissions)
{
    // From this utilization on, a tenth more CPU time makes a packet stay a fifth longer (M/M/1).
    constexpr double BUSY = 0.5;
    const auto isBusy = [&omissions](const ResourceLoad& thread) {
        return thread.busy.GetSeconds() > BUSY * omissions.GetLoadTime().GetSeconds();
    };
    const auto& threads = host.GetStrandLoads();
    if (scenario.GetFlag("mqtt.webSocket") && std::any_of(threads.begin(), threads.end(), isBusy))
    {
        omissions.Add("mqtt.webSocket", OmissionList::WEBSOCKET_CPU);
    }
}

} // namespace iotledger
} // namespace ns3
