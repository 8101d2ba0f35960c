/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stream-audience.h"

#include "ns3/simulator.h"
#include "ns3/storage-rows.h"
#include "ns3/stream-url.h"
#include "ns3/trace-handlers.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

StreamAudience::StreamAudience(StreamNetwork& streaming,
                               Time watchTime,
                               std::function<void()> ended)
    : m_streaming(streaming),
      m_watchTime(watchTime),
      m_ended(std::move(ended))
{
}

void
StreamAudience::Watch(const NodeEnvironment& environment,
                      const std::string& stream,
                      ServiceApplication& program,
                      std::function<void()> answered)
{
    auto& viewer = FindViewer(environment);
    m_viewings.push_back({environment.name, stream, Simulator::Now()});
    ++m_open;
    program.Call("GET",
                 {stream},
                 [this, &viewer, &viewing = m_viewings.back(), answered = std::move(answered)](
                     const ServiceCall& call) {
                     HandleAnswer(viewer, viewing, call);
                     answered();
                 });
}

std::size_t
StreamAudience::CountViewings() const
{
    return m_open;
}

void
StreamAudience::Finish()
{
    m_ended = nullptr;
    for (auto& [name, viewer] : m_viewers)
    {
        if (viewer.current && viewer.current->shown.IsStrictlyNegative())
        {
            viewer.player->Stop();
            HandleEnd(viewer, "in-flight", "");
        }
        Leave(viewer);
    }
}

CsvTable
StreamAudience::MakeTable(uint64_t run) const
{
    auto table = MakeCsvTable(StreamRow::Describe());
    for (const auto& viewing : m_viewings)
    {
        StreamRow row;
        row.run = run;
        row.viewer = viewing.viewer;
        row.stream = viewing.stream;
        row.start = viewing.asked;
        row.token = TimeCell::IfReached(viewing.answered);
        row.connected = TimeCell::IfReached(viewing.accepted);
        row.shown = TimeCell::IfReached(viewing.shown);
        row.end = TimeCell::IfReached(viewing.ended);
        row.latency = TimeCell::Between(viewing.asked, viewing.shown);
        row.behind = TimeCell::IfReached(viewing.behind);
        row.stalls = viewing.stalls;
        row.stalled = viewing.stalled;
        row.missed = viewing.missed;
        row.bytes = viewing.bytes;
        row.outcome = viewing.outcome;
        row.detail = viewing.detail;
        AddRow(table, row);
    }
    return table;
}

/// @return the viewer on a node, who gets a player the first time.
StreamAudience::Viewer&
StreamAudience::FindViewer(const NodeEnvironment& environment)
{
    auto& viewer = m_viewers[environment.name];
    if (viewer.player)
    {
        return viewer;
    }
    viewer.player = m_streaming.AddViewer(environment, Address());
    // What a player still shows after its viewing has ended does not count.
    const auto trace = [&viewer](const std::string& name, auto note) {
        viewer.player->TraceConnectWithoutContext(name, note);
    };
    trace("Accepted", MakeSink([&viewer] { viewer.current->accepted = Simulator::Now(); }));
    trace("FrameShown",
          MakeSink<const StreamFrame&, Time>([&viewer](const StreamFrame& frame, Time behind) {
              if (auto* viewing = viewer.current)
              {
                  viewing->shown =
                      viewing->shown.IsStrictlyNegative() ? Simulator::Now() : viewing->shown;
                  viewing->behind = behind;
                  viewing->bytes += frame.size;
              }
          }));
    trace("Stalled", MakeSink<Time>([&viewer](Time duration) {
              ++viewer.current->stalls;
              viewer.current->stalled += duration;
          }));
    trace("FramesMissed",
          MakeSink<uint32_t>([&viewer](uint32_t count) { viewer.current->missed += count; }));
    trace("Refused", MakeSink<const std::string&>([this, &viewer](const std::string& why) {
              HandleEnd(viewer, "refused", why);
          }));
    trace("Ended", MakeSink<const std::string&>([this, &viewer](const std::string& why) {
              HandleEnd(viewer, "cut", why);
          }));
    return viewer;
}

void
StreamAudience::HandleAnswer(Viewer& viewer, Viewing& viewing, const ServiceCall& call)
{
    if (call.outcome == "in-flight")
    {
        End(viewing, call.outcome, "");
        return;
    }
    const auto url = call.outcome == "ok" ? StreamUrl::FromText(call.returnValue) : std::nullopt;
    if (!url)
    {
        End(viewing, "denied", call.outcome == "refused" ? call.returnValue : call.outcome);
        return;
    }
    Leave(viewer);
    viewing.answered = Simulator::Now();
    viewer.current = &viewing;
    viewer.player->SetAttribute("Remote", AddressValue(url->server));
    viewer.player->Play(url->stream, url->token);
    viewer.leave = Simulator::Schedule(m_watchTime, [this, &viewer] { Leave(viewer); });
}

/// Has a viewer leave the stream that it watches, if it does.
void
StreamAudience::Leave(Viewer& viewer)
{
    viewer.player->Stop();
    if (viewer.current)
    {
        const bool isShown = !viewer.current->shown.IsStrictlyNegative();
        HandleEnd(viewer, isShown ? "ok" : "blank", isShown ? "" : "left before the first picture");
    }
}

void
StreamAudience::HandleEnd(Viewer& viewer, const std::string& outcome, const std::string& why)
{
    viewer.leave.Cancel();
    End(*std::exchange(viewer.current, nullptr), outcome, why);
}

void
StreamAudience::End(Viewing& viewing, const std::string& outcome, const std::string& detail)
{
    viewing.ended = Simulator::Now();
    viewing.outcome = outcome;
    viewing.detail = detail;
    if (--m_open == 0 && m_ended)
    {
        m_ended();
    }
}

} // namespace iotledger
} // namespace ns3
