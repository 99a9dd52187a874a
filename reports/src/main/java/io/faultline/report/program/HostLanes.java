package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.belief.Standing;
import io.faultline.report.belief.StatusChange;
import io.faultline.report.program.Lane.Mark;
import io.faultline.report.text.NameRanges;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.timeline.HostStatus;
import io.faultline.report.timeline.Interval;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Builds the host rows of the HTML report's timeline: one lane for all faults, and one per host
/// with its state, its roles, the faults that hit it and its warnings.
final class HostLanes {

    private static final int BAR_HEIGHT = 18;
    private static final int TICK_HEIGHT = 6;
    private static final int STRIP_HEIGHT = 14;
    private static final int MAX_FAULT_ROWS = 6;

    /// For the faults that act on one host at once.
    private static final int MAX_FAULT_STRIPS = 3;

    /// With more, the timeline would not fit on a screen.
    private static final int MAX_SINGLE_LANES = 8;

    private static final int TICKS_PER_RUN = 400;

    /// A stretch of a host's time that has a label.
    private record Period(SimTime from, String label, String cssClass, boolean isTrouble) {}

    private final ProgramRun run;
    private final Map<String, List<Mark>> marksByHost = new LinkedHashMap<>();

    /// When each host was down, suspected or failed; looked up, never iterated.
    private final Map<String, List<Interval>> troublesByHost = new HashMap<>();

    private HostLanes(ProgramRun run) {
        this.run = run;
        run.hosts().stream()
                .sorted(NameRanges.NATURAL_ORDER)
                .forEach(host -> marksByHost.put(host, new ArrayList<>()));
    }

    /// @param first the faults, the culprits, the hosts that fit beside them, and one lane for the
    ///   rest
    /// @param rest a lane for each of the rest
    record Drawn(List<Lane> first, List<Lane> rest) {}

    static Drawn of(ProgramRun run, List<Evidence> evidence, Culprits culprits) {
        var hosts = new HostLanes(run);
        hosts.drawStates();
        hosts.drawRoles();
        hosts.drawBeliefs();
        hosts.drawFaults();
        hosts.drawWarnings();
        evidence.stream().limit(1).forEach(hosts::drawMentions);

        var order = hosts.inOrder(culprits);
        int shown = order.size() <= MAX_SINGLE_LANES ? order.size() : MAX_SINGLE_LANES - 1;
        var first = new ArrayList<Lane>();
        if (!run.faults().isEmpty()) {
            first.add(hosts.faultLane());
        }
        for (var host : order.subList(0, shown)) {
            hosts.drawWork(host, culprits.busyPeriods().apply(host));
            first.add(lane(host, hosts.marksByHost.get(host)));
        }
        var rest = order.subList(shown, order.size());
        if (!rest.isEmpty()) {
            first.add(hosts.sharedLane(rest));
        }
        return new Drawn(
                first, rest.stream().map(it -> lane(it, hosts.marksByHost.get(it))).toList());
    }

    /// The culprits come first. If not all fit, the hosts follow in the order in which a fault hit
    /// them or they were suspected.
    private List<String> inOrder(Culprits culprits) {
        var order = new LinkedHashSet<>(culprits.names());
        if (marksByHost.size() > MAX_SINGLE_LANES) {
            var hit = run.faults().stream().flatMap(it -> it.hosts().stream()).distinct().toList();
            order.addAll(hit.subList(0, Math.min(hit.size(), MAX_SINGLE_LANES / 4)));
            var all = Set.copyOf(hit);
            run.beliefs().changes().stream()
                    .map(StatusChange::host)
                    .filter(it -> !all.contains(it))
                    .forEach(order::add);
            order.addAll(hit);
        }
        order.addAll(marksByHost.keySet());
        order.retainAll(marksByHost.keySet());
        return List.copyOf(order);
    }

    /// The number of some hosts that were not simply running, over time.
    private Lane sharedLane(List<String> hosts) {
        long step = TimeAxis.tickInterval(run.endTime().nanos(), TICKS_PER_RUN / 2);
        var counts = new int[(int) (run.endTime().nanos() / step) + 1];
        for (var host : hosts) {
            var troubled = new BitSet();
            troublesByHost
                    .getOrDefault(host, List.of())
                    .forEach(it ->
                            troubled.set((int) (it.from() / step), (int) (it.to() / step) + 1));
            troubled.stream().forEach(it -> counts[it]++);
        }
        var lane = new Lane(Quantity.count(hosts.size(), "other host"), 2 * BAR_HEIGHT);
        int peak = Arrays.stream(counts).max().orElseThrow();
        lane.addGridLine(
                STRIP_HEIGHT,
                peak == 0
                        ? "none was down or suspected"
                        : "up to %s down or suspected".formatted(Quantity.count(peak)));
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                int height = Math.ceilDiv(counts[i] * (2 * BAR_HEIGHT - STRIP_HEIGHT), peak);
                lane.add(
                        bar(
                                new SimTime(i * step),
                                new SimTime(Math.min(run.endTime().nanos(), (i + 1) * step)),
                                2 * BAR_HEIGHT - height,
                                height,
                                "f-failed",
                                "",
                                Quantity.count(counts[i]) + " down or suspected"));
            }
        }
        return lane;
    }

    /// Work is short, so its label follows it, until the next begins.
    private void drawWork(String host, List<Culprits.Busy> periods) {
        int y = nextStripTop(marksByHost.get(host));
        for (int i = 0; i < periods.size(); i++) {
            var busy = periods.get(i);
            var to = new SimTime(busy.period().to());
            long next =
                    i + 1 < periods.size()
                            ? periods.get(i + 1).period().from()
                            : run.endTime().nanos();
            addMark(
                    host,
                    new Mark(
                            new SimTime(busy.period().from()),
                            to,
                            y,
                            STRIP_HEIGHT,
                            "f-busy",
                            "",
                            busy::cause));
            addMark(
                    host,
                    new Mark(
                            to,
                            new SimTime(Math.max(next, to.nanos())),
                            y,
                            STRIP_HEIGHT,
                            "f-none",
                            busy.label(),
                            busy::cause));
            var declared = busy.declaration().time();
            marksByHost
                    .get(host)
                    .replaceAll(it ->
                            it.from().equals(declared) && it.y() < y && it.y() > BAR_HEIGHT
                                    ? new Mark(
                                            it.from(),
                                            it.to(),
                                            it.y(),
                                            it.height(),
                                            it.cssClass(),
                                            it.label(),
                                            () -> it.tooltip().get() + ". " + busy.cause())
                                    : it);
        }
    }

    private static Lane lane(String name, List<Mark> marks) {
        var lane =
                new Lane(
                        name,
                        marks.stream().mapToInt(it -> it.y() + it.height()).max().orElse(BAR_HEIGHT)
                                + 2);
        marks.forEach(lane::add);
        return lane;
    }

    private Lane faultLane() {
        var rows = new RowLayout(MAX_FAULT_ROWS);
        var bars = new ArrayList<Mark>();
        for (var fault : run.faults()) {
            var to = fault.to().orElse(run.endTime());
            int y = 2 + rows.assignRow(fault.from(), to) * (BAR_HEIGHT + 2);
            var ink = fault.tookEffect() ? "f-fault" : "f-phase";
            var label = fault.tookEffect() ? fault.summary() : "no effect";
            bars.add(bar(fault.from(), to, y, BAR_HEIGHT, ink, label, fault.toString()));
        }
        return lane("faults", bars);
    }

    private static Mark bar(
            SimTime from, SimTime to, int y, int height, String ink, String label, String title) {
        return new Mark(
                from,
                to,
                y,
                height,
                ink,
                label,
                () ->
                        title
                                + ", "
                                + Timestamps.formatInstant(from)
                                + " to "
                                + Timestamps.formatInstant(to));
    }

    private void addMark(String host, Mark mark) {
        if (marksByHost.containsKey(host)) {
            marksByHost.get(host).add(mark);
        }
    }

    private void drawStates() {
        var current = new TreeMap<String, Period>();
        for (var status : run.timeline().changes()) {
            if (status.isRunning()
                    && !status.equals(
                            run.timeline().statusAt(status.host(), status.since()).orElseThrow())) {
                continue; // It lasted for no time, as when ports close before an exit.
            }
            var previous = current.get(status.host());
            var next = HostState.of(status, run).map(it -> periodOf(it, status)).orElse(null);
            if (previous == null || next == null || !previous.label().equals(next.label())) {
                drawPeriod(
                        status.host(),
                        previous,
                        new SimTime(status.since()),
                        TICK_HEIGHT,
                        BAR_HEIGHT);
                current.put(status.host(), next);
            }
        }
        current.forEach(
                (host, last) -> drawPeriod(host, last, run.endTime(), TICK_HEIGHT, BAR_HEIGHT));
    }

    private static Period periodOf(HostState state, HostStatus status) {
        var code = state == HostState.EXITED ? " with code " + status.exitCode().orElseThrow() : "";
        return new Period(
                new SimTime(status.since()),
                state.description() + code,
                state.cssClass(),
                EnumSet.of(HostState.PAUSED, HostState.KILLED, HostState.CRASHED, HostState.EXITED)
                        .contains(state));
    }

    private void drawPeriod(String host, Period period, SimTime to, int y, int height) {
        if (period != null) {
            var label = period.label();
            if (period.isTrouble()) {
                troublesByHost
                        .computeIfAbsent(host, _ -> new ArrayList<>())
                        .add(new Interval(period.from().nanos(), to.nanos()));
            }
            addMark(
                    host,
                    bar(
                            period.from(),
                            to,
                            y,
                            height,
                            period.cssClass(),
                            label,
                            host + ": " + label));
        }
    }

    /// The top of the next free strip below a host's bar.
    private Map<String, Integer> nextStripTops() {
        var tops = new HashMap<String, Integer>(); // looked up, never iterated
        marksByHost.forEach((host, marks) -> tops.put(host, nextStripTop(marks)));
        return tops;
    }

    private static int nextStripTop(List<Mark> marks) {
        return marks.stream().mapToInt(it -> it.y() + it.height()).max().orElse(BAR_HEIGHT) + 1;
    }

    private void drawRoles() {
        var tops = nextStripTops();
        for (var it : run.rolePeriods()) {
            var period = new Period(it.from(), it.roles(), "f-detecting", false);
            drawPeriod(it.host(), period, it.to(), tops.getOrDefault(it.host(), 0), STRIP_HEIGHT);
        }
    }

    static String cssClass(Standing standing) {
        return switch (standing) {
            case SUSPECTED -> "f-suspected";
            case RECOVERING -> "f-redistributing";
            case FAILED -> "f-failed";
        };
    }

    private void drawBeliefs() {
        var tops = nextStripTops();
        var current = new TreeMap<String, Period>();
        for (var change : run.beliefs().changes()) {
            var time = new SimTime(change.time());
            drawPeriod(
                    change.host(),
                    current.remove(change.host()),
                    time,
                    tops.getOrDefault(change.host(), 0),
                    STRIP_HEIGHT);
            Standing.after(change)
                    .ifPresent(it ->
                            current.put(
                                    change.host(),
                                    new Period(
                                            time,
                                            change.phase().isEmpty() ? it.label() : change.phase(),
                                            cssClass(it),
                                            true)));
        }
        current.forEach((host, last) ->
                drawPeriod(host, last, run.endTime(), tops.getOrDefault(host, 0), STRIP_HEIGHT));
    }

    /// Faults that do not show in a host's state, and cuts of its links.
    private void drawFaults() {
        var rows = new HashMap<String, RowLayout>(); // looked up, never iterated
        var tops = nextStripTops();
        for (var fault : run.faults()) {
            var to = fault.to().orElse(run.endTime());
            if (fault.hasChangedHosts() || !fault.tookEffect()) {
                continue;
            }
            for (var host : fault.hosts()) {
                int row =
                        rows.computeIfAbsent(host, _ -> new RowLayout(MAX_FAULT_STRIPS))
                                .assignRow(fault.from(), to);
                int y = tops.getOrDefault(host, 0) + row * (STRIP_HEIGHT + 1);
                addMark(
                        host,
                        bar(
                                fault.from(),
                                to,
                                y,
                                STRIP_HEIGHT,
                                "f-fault",
                                fault.kind(),
                                fault.toString()));
            }
        }
        var below = nextStripTops();
        for (var cut : LinkCut.in(run)) {
            var peers = Excerpts.abbreviatedList(cut.unreachablePeers());
            var label = "cut from " + peers;
            int y = below.get(cut.host());
            addMark(
                    cut.host(),
                    bar(
                            cut.from(),
                            cut.to(),
                            y,
                            STRIP_HEIGHT,
                            "f-fault",
                            label,
                            cut.host() + " cannot reach " + peers));
        }
    }

    private void drawWarnings() {
        var last = new HashMap<String, Long>(); // looked up, never iterated
        long gap = run.endTime().nanos() / TICKS_PER_RUN;
        MergedLog.forEachLine(
                run,
                line -> {
                    var time = line.time();
                    long now = time.nanos();
                    if (line.beginsWarningOrError()
                            && now - last.getOrDefault(line.host(), -gap) >= gap) {
                        last.put(line.host(), now);
                        var text = Excerpts.truncateLine(line.text());
                        var title = Timestamps.formatInstant(time) + " " + text;
                        var mark =
                                new Mark(time, time, 0, TICK_HEIGHT - 1, "f-bad", "", () -> title);
                        addMark(line.host(), mark);
                    }
                });
    }

    private void drawMentions(Evidence evidence) {
        for (var line : evidence.mentions().lines()) {
            addMark(
                    line.host(),
                    new Mark(
                            line.time(),
                            line.time(),
                            TICK_HEIGHT + BAR_HEIGHT / 2,
                            0,
                            "f-found",
                            "",
                            () -> Timestamps.formatInstant(line.time()) + " " + line.text()));
        }
    }
}
