package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.belief.Standing;
import io.faultline.report.html.Html;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Culprits;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;

/// Renders the timeline in the HTML report of a run of real programs, with lanes for hosts, clients
/// and connections. It is complete without JavaScript; `program.js` adds zooming and the link to
/// the log.
final class TimelineHtml {

    private static final int MAX_FINDING_LANE_BYTES = 30_000;
    private static final int MAX_HOST_LANE_BYTES = 350_000;
    private static final int MAX_CLIENT_LANE_BYTES = 450_000;
    private static final int MAX_CHART_BYTES = 250_000;
    private static final int MAX_CONNECTION_LANE_BYTES = 250_000;
    private static final int MAX_LANES = 100;

    /// Those of three services.
    private static final int MAX_SERVICE_LANES = 6;

    private final ProgramRun run;
    private final List<Evidence> evidence;
    private final List<SimTime> cursorTimes;
    private final Html html;

    TimelineHtml(ProgramRun run, List<Evidence> evidence, Html html) {
        this.run = run;
        this.evidence = evidence;
        this.html = html;
        cursorTimes = evidence.stream().limit(1).map(Evidence::time).toList();
    }

    void write(List<FindingBar> findings, Culprits culprits) {
        html.write(
                "<div class=\"card\" id=\"lanes\" data-end=\"%s\"",
                Timestamps.formatSeconds(run.endTime().nanos()));
        evidence.stream()
                .limit(1)
                .forEach(it ->
                        html.write(
                                " data-focus=\"%s\"",
                                Timestamps.formatSeconds(it.focus().nanos())));
        html.appendRaw(
                """
                ><div class="controls" hidden><button type="button" id="zoom-in">Zoom in</button>\
                <button type="button" id="zoom-out">Zoom out</button>\
                <button type="button" id="earlier" aria-label="Earlier">←</button>\
                <button type="button" id="later" aria-label="Later">→</button>\
                <button type="button" id="whole">Whole run</button>\
                <span>Click a bar for its cause; drag to zoom.</span></div>
                <div id="tracks"><div id="cursor" hidden></div><div id="selection" hidden></div>
                """);
        TimeAxis.write(run.endTime(), html);
        boolean isMerged = writeLanes(FindingBar.toLanes(findings), MAX_FINDING_LANE_BYTES);
        var hosts = HostLanes.of(run, evidence, culprits);
        isMerged |= writeLanes(hosts.first(), MAX_HOST_LANE_BYTES);
        var services = new ServiceLanes(run).lanes();
        int shown = Math.min(MAX_SERVICE_LANES, services.size());
        isMerged |= writeLanes(services.subList(0, shown), MAX_CHART_BYTES);
        isMerged |= writeLanes(ClientLanes.throughputAndLatencyCharts(run), MAX_CHART_BYTES);
        isMerged |=
                writeFold(
                        "services",
                        "The other services",
                        services.subList(shown, services.size()),
                        MAX_CHART_BYTES);
        isMerged |=
                writeFold("others", "Each of the other hosts", hosts.rest(), MAX_HOST_LANE_BYTES);
        isMerged |=
                writeFold(
                        "calls",
                        "Each call of the clients",
                        ClientLanes.of(run),
                        MAX_CLIENT_LANE_BYTES);
        var connections = ConnectionLanes.of(run);
        if (!connections.isEmpty()) {
            html.write(
                    "<details id=\"connections\"><summary>Connections: %s of hosts</summary>\n",
                    Quantity.count(connections.size(), "pair"));
            isMerged |= writeLanes(connections, MAX_CONNECTION_LANE_BYTES);
            html.appendRaw("<ul class=\"legend\">");
            writeLegendBar("f-healthy", 18, "traffic");
            writeLegendBar("f-fault", 18, "link cut");
            writeLegendBar("f-bad", 2, "refused, reset or timed out");
            writeLegendDot("f-muted", "lost packet");
            html.appendRaw("</ul></details>\n");
        }
        html.appendRaw("<p id=\"picked\" class=\"tip\" role=\"status\" hidden></p></div>\n");
        writeLegend();
        if (isMerged) {
            html.appendRaw(
                    "<p class=\"note\">To limit the size of this report, neighbouring marks of");
            html.appendRaw(" the same kind are merged; their tooltips give the count.</p>\n");
        }
        html.appendRaw("</div>\n");
    }

    private boolean writeFold(String id, String title, List<Lane> lanes, int budget) {
        if (lanes.isEmpty()) {
            return false;
        }
        html.write("<details id=\"%s\"><summary>%s</summary>\n", id, title);
        boolean isMerged = writeLanes(lanes, budget);
        html.appendRaw("</details>\n");
        return isMerged;
    }

    /// Shares a budget among lanes; the smaller ones leave their remainder to the larger ones.
    ///
    /// @return whether marks were merged
    private boolean writeLanes(List<Lane> all, int budget) {
        var lanes = all.stream().limit(MAX_LANES).toList();
        var written = new IdentityHashMap<Lane, String>();
        int left = budget;
        for (var lane : lanes.stream().sorted(Comparator.comparingInt(Lane::markCount)).toList()) {
            var part = Html.fragment();
            lane.write(run.endTime(), cursorTimes, left / (lanes.size() - written.size()), part);
            written.put(lane, part.toString());
            left -= Excerpts.utf8Length(part.toString());
        }
        lanes.forEach(lane -> html.appendRaw(written.get(lane)));
        if (lanes.size() < all.size()) {
            html.write(
                    "<p class=\"note\">%s omitted.</p>\n",
                    Quantity.count(all.size() - lanes.size(), "further lane"));
        }
        return lanes.stream().anyMatch(Lane::hasMergedMarks);
    }

    private void writeLegend() {
        html.appendRaw("<ul class=\"legend\">");
        writeLegendBar("f-fault", 18, "fault");
        for (var state : List.of(HostState.PAUSED, HostState.KILLED, HostState.CRASHED)) {
            writeLegendBar(state.cssClass(), 18, state.description());
        }
        writeLegendBar(HostState.NOT_LISTENING.cssClass(), 18, "not listening or hung");
        if (!run.rolePeriods().isEmpty()) {
            writeLegendBar("f-detecting", 18, "role");
        }
        if (!run.beliefs().changes().isEmpty()) {
            for (var standing : Standing.values()) {
                writeLegendBar(HostLanes.cssClass(standing), 18, standing.label());
            }
            writeLegendBar("f-busy", 18, "busy before a false failure");
        }
        writeLegendBar("f-bad", 2, "warning or error");
        if (!run.calls().isEmpty()) {
            for (var status : Status.values()) {
                writeLegendBar(ClientLanes.cssClass(status), 18, ClientLanes.label(status));
            }
        }
        evidence.stream()
                .limit(1)
                .filter(it -> !it.mentions().lines().isEmpty())
                .forEach(it ->
                        writeLegendDot("f-found", "mentions " + String.join(" or ", it.values())));
        for (var time : cursorTimes) {
            html.write(
                    "<li><svg class=\"sign\" width=\"4\" height=\"14\"><line class=\"s-bad\""
                            + " x1=\"2\" x2=\"2\" y2=\"14\"/></svg>failure at %s</li>",
                    Timestamps.formatInstant(time));
        }
        html.appendRaw("</ul>\n");
    }

    private void writeLegendBar(String ink, int width, String meaning) {
        writeLegendBar(ink, width, meaning, html);
    }

    static void writeLegendBar(String ink, int width, String meaning, Html html) {
        html.write(
                "<li><svg class=\"sign\" width=\"%s\" height=\"12\"><rect class=\"%s\""
                        + " width=\"%s\" height=\"12\"/></svg>%s</li>",
                width, ink, width, meaning);
    }

    private void writeLegendDot(String ink, String meaning) {
        html.write(
                "<li><svg class=\"sign\" width=\"8\" height=\"8\"><circle class=\"%s\" cx=\"4\""
                        + " cy=\"4\" r=\"4\"/></svg>%s</li>",
                ink, meaning);
    }
}
