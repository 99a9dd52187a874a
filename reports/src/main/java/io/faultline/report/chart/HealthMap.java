package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.shard.Topology;
import io.faultline.report.Result;
import io.faultline.report.chart.Axes.Label;
import io.faultline.report.chart.Bar.Look;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Phases;

import org.jfree.chart.axis.AxisLocation;
import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Partitions over virtual time: what the coordinator took them for, whether they were really down,
/// in the same way whether there was a quorum, and above them who led among the members, the
/// faults, what was found, and what was violated.
public record HealthMap() implements Figure {

    private static final String LOOK_FOR =
            "Hatching without colour is a fault that has not been detected yet; colour without"
                + " hatching is a false positive. Investigate damage that spreads to rows that no"
                + " fault targets, or that persists after the hatching ends.";

    /// Of a partition that is up.
    static final String HALTED = "up but not serving";

    private static final int WIDTH = 1040;
    private static final int MARGIN = 16;
    private static final int NAMES = 120;
    private static final int LANE = 24;
    private static final int GAP = 10;
    private static final int AXIS = 34;
    private static final double LETTER_HEIGHT = 13;
    private static final double NANOS = 1e9;
    private static final double LEAST = 1.4;
    private static final double TRUTH_SHARE = 0.3;

    @Override
    public String title() {
        return "Shard health over virtual time";
    }

    @Override
    public Drawing draw(Result result) {
        var health = Health.of(result);
        if (health.rows().isEmpty()) {
            return Drawing.nothing("No shard was placed or changed status in this run.");
        }
        var bars = Bars.of(health, result);
        var reigns = LeadershipLanes.of(result);
        var legend = legend(health, bars);
        legend.addAll(reigns.legend());
        return new Drawing(
                LOOK_FOR, svg(health, bars, reigns, result), legend, health.csv() + reigns.toCsv());
    }

    private static List<Legend> legend(Health health, List<Bar> bars) {
        var legend = new ArrayList<Legend>();
        legend.add(Legend.box(Ink.HEALTHY, "", "considered healthy"));
        legend.add(Legend.box(Ink.SUSPECTED, "S", "suspected"));
        legend.add(Legend.box(Ink.FAILED, "F", Ink.LETTER_ON_FAILED, "declared failed"));
        boolean isLost =
                !health.quorumLost().isEmpty()
                        || health.views().values().stream().anyMatch(lost -> !lost.isEmpty());
        if (isLost) {
            legend.add(Legend.box(Ink.FAILED, "Q", Ink.LETTER_ON_FAILED, "quorum considered lost"));
        }
        if (!health.majorityGone().isEmpty()) {
            legend.add(Legend.box(Ink.GONE, "", "majority actually lost"));
        }
        causes(health)
                .forEach(cause ->
                        legend.add(Legend.box(ink(cause), "", "actually " + words(cause))));
        if (!health.paused().isEmpty()
                || health.rows().stream().anyMatch(row -> !row.refusals().isEmpty())) {
            legend.add(Legend.box(Ink.HALTED, "", HALTED));
        }
        var looks = EnumSet.noneOf(Look.class);
        bars.forEach(bar -> looks.add(bar.look()));
        for (var look : looks) {
            legend.add(
                    switch (look) {
                        case FAULT -> Legend.box(Ink.FAULT, "", "fault active");
                        case FOUND -> Legend.box(Ink.FOUND, "1", Ink.LETTER_ON_FOUND, "finding");
                        case GUESSED -> Legend.box(Ink.GUESSED, "1", "suspected finding");
                        case DISPUTED ->
                                Legend.box(Ink.SUSPECTED, "", "buckets without a single owner");
                        case VIOLATION -> Legend.letter("✕", Ink.BAD, "first violation");
                    });
        }
        return legend;
    }

    private static Set<DownCause> causes(Health health) {
        var causes = EnumSet.noneOf(DownCause.class);
        Stream.concat(
                        health.coordinator().stream(),
                        health.rows().stream().flatMap(row -> row.downs().stream()))
                .forEach(down -> causes.add(down.what()));
        return causes;
    }

    static Ink ink(DownCause cause) {
        return switch (cause) {
            case CRASHED -> Ink.DOWN;
            case STOPPED -> Ink.STOPPED;
            case PAUSED -> Ink.PAUSED;
            case CUT_OFF -> Ink.CUT_OFF;
        };
    }

    static String words(DownCause cause) {
        return Kind.name(cause).replace('-', ' ');
    }

    private String svg(Health health, List<Bar> bars, LeadershipLanes reigns, Result result) {
        double end = Math.max(seconds(result.outcome().clock()), 1e-9);
        var groups =
                ShardGroup.of(health.rows(), result.culprits().names(), result.outcome().clock());
        int height = Math.clamp(640 / Math.max(1, groups.size()), 7, 24);
        var lanes = Lanes.of(bars, end, WIDTH - MARGIN - NAMES, MARGIN);
        var edges = edges(result.phases(), result.outcome().clock());
        var above = above(result.phases(), reigns, lanes, edges, end);
        var below =
                new Rows(Domains.of(result), result.outcome().clock(), height).plot(health, groups);
        edges.forEach(edge -> below.addAnnotation(rule(edge, below)));
        var time = Axes.time(0, end, 10);
        var all = new CombinedDomainXYPlot(time);
        all.setGap(GAP);
        Axes.undecorate(all, 4, MARGIN);
        int aboveHeight = (1 + reigns.rowLabels().size() + lanes.size()) * LANE;
        int rows = (int) Math.round(below.getRangeAxis().getRange().getLength() * height);
        all.add(above, aboveHeight);
        all.add(below, rows);
        return FigureGraphics.svg(title(), all, WIDTH, aboveHeight + GAP + rows + AXIS);
    }

    /// The phases, who led, and the bars.
    private static XYPlot above(
            Phases phases, LeadershipLanes reigns, Lanes lanes, List<SimTime> edges, double end) {
        var labels = new ArrayList<Label>();
        labels.add(new Label(0.5, "phase"));
        for (var name : reigns.rowLabels()) {
            labels.add(new Label(labels.size() + 0.5, name));
        }
        int top = labels.size();
        for (int lane = 0; lane < lanes.size(); lane++) {
            labels.add(new Label(top + lane + 0.5, lanes.name(lane)));
        }
        var plot = Axes.plot(null, Axes.labelled(0, labels.size(), labels, Ink.MUTED));
        plot.setDomainGridlinesVisible(false);
        phase(plot, "warm-up", SimTime.ZERO, phases.chaos(), end);
        phase(plot, "chaos", phases.chaos(), phases.quiet(), end);
        phase(plot, "quiet", phases.quiet(), phases.verify(), end);
        phase(plot, "verify", phases.verify(), phases.end(), end);
        edges.forEach(edge -> plot.addAnnotation(rule(edge, plot)));
        reigns.draw(plot, 1, end);
        for (int lane = 0; lane < lanes.size(); lane++) {
            double y = top + lane;
            lanes.lanes().get(lane).stream()
                    .map(placed -> placed.bar().span())
                    .filter(span -> span != null)
                    .distinct()
                    .forEach(span ->
                            plot.addAnnotation(
                                    Mark.box(
                                            span.from(),
                                            span.to(),
                                            y + 0.46,
                                            y + 0.54,
                                            Ink.FAULT_LINE,
                                            LEAST,
                                            span.title())));
            lanes.lanes().get(lane).forEach(placed -> bar(plot, placed, y));
        }
        return plot;
    }

    static void bar(XYPlot plot, Lanes.Placed placed, double y) {
        var bar = placed.bar();
        double x1 = bar.from();
        double x2 = bar.to();
        double aside = 6;
        switch (bar.look()) {
            case FAULT -> plot.addAnnotation(box(bar, y, Ink.FAULT));
            case FOUND -> plot.addAnnotation(box(bar, y, Ink.FOUND));
            case GUESSED -> plot.addAnnotation(box(bar, y, Ink.GUESSED));
            case DISPUTED -> plot.addAnnotation(box(bar, y, Ink.SUSPECTED));
            case VIOLATION -> {
                plot.addAnnotation(Mark.cross(x1, y + 0.5, 8, Ink.BAD));
                aside = 8;
            }
        }
        switch (placed.side()) {
            case AFTER -> plot.addAnnotation(Mark.text(x2, y + 0.5, bar.label(), Ink.MUTED, aside));
            case BEFORE ->
                    plot.addAnnotation(Mark.text(x1, y + 0.5, bar.label(), Ink.MUTED, -aside));
            case INSIDE ->
                    plot.addAnnotation(
                            switch (bar.look()) {
                                case FOUND -> caption(bar, y, Ink.LETTER_ON_FOUND);
                                case GUESSED, DISPUTED -> caption(bar, y, Ink.LETTER);
                                case FAULT, VIOLATION ->
                                        Mark.text(x1, y + 0.5, bar.label(), Ink.MUTED, aside);
                            });
            case NOWHERE -> {}
        }
    }

    private static Mark box(Bar bar, double y, Ink ink) {
        return Mark.box(bar.from(), bar.to(), y + 0.18, y + 0.82, ink, 3, bar.title());
    }

    private static Mark caption(Bar bar, double y, Ink ink) {
        return Mark.caption(bar.from(), bar.to(), y + 0.18, y + 0.82, ink, bar.label());
    }

    private static void phase(XYPlot plot, String name, SimTime from, SimTime to, double end) {
        double x1 = seconds(from);
        // A run can end before its last phase does.
        double x2 = Math.min(seconds(to), end);
        if (x1 < x2) {
            plot.addAnnotation(Mark.box(x1, x2, 0.14, 0.86, Ink.PHASE, 0, name + span(from, to)));
            plot.addAnnotation(Mark.caption(x1, x2, 0.14, 0.86, Ink.TEXT, name));
        }
    }

    /// The rows, from top to bottom.
    private static final class Rows {
        private final Domains domains;
        private final SimTime clock;
        private final double end;
        private final int height;
        private final List<Label> names = new ArrayList<>();
        private final List<Mark> marks = new ArrayList<>();
        private List<Health.Span<String>> paused = List.of();
        private double top;

        Rows(Domains domains, SimTime clock, int height) {
            this.domains = domains;
            this.clock = clock;
            this.end = Math.max(seconds(clock), 1e-9);
            this.height = height;
        }

        XYPlot plot(Health health, List<ShardGroup> groups) {
            quorum(health);
            coordinator(health);
            paused = health.paused();
            var columns = partitions(groups);
            var plot = Axes.plot(null, Axes.labelled(0, top, names, Ink.TEXT));
            plot.setDomainGridlinesVisible(false);
            for (int i = 0; i < columns.size(); i++) {
                plot.setRangeAxis(i + 1, Axes.labelled(0, top, columns.get(i), Ink.MUTED));
                plot.setRangeAxisLocation(i + 1, AxisLocation.BOTTOM_OR_LEFT);
            }
            marks.forEach(plot::addAnnotation);
            return plot;
        }

        /// Whether there was a quorum, as controllers believed and in truth.
        private void quorum(Health health) {
            boolean isLost =
                    Stream.concat(Stream.of(health.quorumLost()), health.views().values().stream())
                            .anyMatch(lost -> !lost.isEmpty());
            if (isLost || !health.majorityGone().isEmpty()) {
                quorum("quorum", health.believer(), health.quorumLost(), health.majorityGone());
                health.views()
                        .forEach((handler, lost) ->
                                quorum("quorum, " + handler, handler, lost, health.majorityGone()));
            }
        }

        private void quorum(
                String name,
                String who,
                List<Health.Span<String>> losses,
                List<Health.Span<String>> gaps) {
            var band = next(name, Ink.HEALTHY);
            var title = who + " considered the quorum lost";
            losses.forEach(it -> band.belief(it, Ink.FAILED, Ink.LETTER_ON_FAILED, "Q", title));
            gaps.forEach(gone -> band.truth(gone, Ink.GONE, "majority actually lost"));
        }

        private void coordinator(Health health) {
            if (!health.coordinator().isEmpty()) {
                var band = next(Topology.COORDINATOR.name(), Ink.PHASE);
                health.coordinator().forEach(down -> band.down(down, "the coordinator"));
            }
        }

        /// A row for each partition, or for each group of them.
        ///
        /// @return the labels of each kind of domain, the smallest first
        private List<List<Label>> partitions(List<ShardGroup> rows) {
            var kinds =
                    domains.kinds().stream()
                            .filter(kind ->
                                    rows.stream()
                                            .anyMatch(row -> !row.location().in(kind).isEmpty()))
                            .toList();
            if (top > 0) {
                top += gap(0);
            }
            var columns = new ArrayList<List<Label>>();
            kinds.forEach(_ -> columns.addFirst(new ArrayList<>()));
            var begins = new double[kinds.size()];
            int every = (int) Math.ceil(LETTER_HEIGHT / height);
            for (int i = 0; i < rows.size(); i++) {
                var row = rows.get(i);
                var before = i == 0 ? row : rows.get(i - 1);
                int changed = changed(before, row, kinds);
                if (i > 0 && changed < kinds.size()) {
                    close(kinds, changed, before, begins, columns);
                    top += gap(changed);
                }
                for (int kind = i == 0 ? 0 : changed; kind < kinds.size(); kind++) {
                    begins[kind] = top;
                }
                boolean isNamed = i % every == 0;
                if (row.isSingleton()) {
                    row(row.members().getFirst(), isNamed);
                } else {
                    row(row, isNamed);
                }
            }
            close(kinds, 0, rows.getLast(), begins, columns);
            return columns;
        }

        private static double gap(int kind) {
            return kind == 0 ? 0.35 : 0.2;
        }

        /// The first kind of domain in which two rows differ, or as many as there are.
        private static int changed(ShardGroup one, ShardGroup other, List<Domain> kinds) {
            int kind = 0;
            while (kind < kinds.size()
                    && one.location()
                            .in(kinds.get(kind))
                            .equals(other.location().in(kinds.get(kind)))) {
                kind++;
            }
            return kind;
        }

        private void close(
                List<Domain> kinds,
                int from,
                ShardGroup last,
                double[] begins,
                List<List<Label>> columns) {
            for (int kind = from; kind < kinds.size(); kind++) {
                var labels = columns.get(kinds.size() - 1 - kind);
                double at = (begins[kind] + top) / 2;
                boolean fits =
                        labels.isEmpty() || (at - labels.getLast().at()) * height >= LETTER_HEIGHT;
                if (fits) {
                    labels.add(new Label(at, last.location().in(kinds.get(kind))));
                }
            }
        }

        /// How many of a group were in each state is how high it is drawn.
        private void row(ShardGroup group, boolean named) {
            var band = next(named ? group.name() : "", Ink.HEALTHY);
            paused.forEach(pause -> band.halted(pause, "all of " + group.name()));
            var who = " of " + group.name() + " (" + group.summary() + ") ";
            double all = group.members().size();
            for (boolean onlyFailed : List.of(false, true)) {
                var ink = onlyFailed ? Ink.FAILED : Ink.SUSPECTED;
                for (var share : group.unhealthyCounts(onlyFailed, clock)) {
                    var title = share.what() + who + (onlyFailed ? "declared failed" : "suspected");
                    band.share(share, 0, share.what() / all, ink, title);
                }
            }
            for (var cause : DownCause.values()) {
                for (var share : group.downCounts(cause, clock)) {
                    var title = share.what() + who + "actually " + words(cause);
                    band.share(share, 1 - TRUTH_SHARE, 1, ink(cause), title);
                }
            }
        }

        private void row(Health.Row row, boolean named) {
            var name = row.partition().toString();
            var band = next(named ? name : "", Ink.HEALTHY);
            // What lasts but a moment is drawn once in each pixel, failures above suspicion.
            row.beliefs().stream()
                    .filter(it -> it.what() == PartitionStatus.SUSPECTED)
                    .forEach(it ->
                            band.belief(it, Ink.SUSPECTED, Ink.LETTER, "S", name + " suspected"));
            band.drawnTo = -1;
            row.beliefs().stream()
                    .filter(it -> it.what() == PartitionStatus.FAILED)
                    .forEach(it ->
                            band.belief(
                                    it,
                                    Ink.FAILED,
                                    Ink.LETTER_ON_FAILED,
                                    "F",
                                    name + " declared failed"));
            paused.forEach(pause -> band.halted(pause, name));
            row.refusals().forEach(refusal -> band.halted(refusal, name));
            band.truthDrawnTo = -1;
            row.downs().forEach(down -> band.down(down, name));
        }

        private Band next(String name, Ink ground) {
            if (!name.isEmpty()) {
                names.add(new Label(top + 0.5, name));
            }
            return new Band(top++, ground);
        }

        /// The room of one row: belief above, truth below.
        private final class Band {
            private final double from;
            private final double to;
            private final double truth;
            private final double moment = end / WIDTH;
            private double drawnTo = -1;
            private double truthDrawnTo = -1;

            Band(double y, Ink ground) {
                double inset = height > 12 ? 1.5 / height : 0.5 / height;
                this.from = y + inset;
                this.to = y + 1 - inset;
                this.truth = to - (to - from) * TRUTH_SHARE;
                marks.add(Mark.box(0, end, from, to, ground, 0, ""));
            }

            void belief(Health.Span<?> span, Ink ink, Ink inLetter, String letter, String title) {
                double x1 = seconds(span.from());
                double x2 = seconds(span.to());
                if (x2 > drawnTo) {
                    drawnTo = Math.max(x2, x1 + moment);
                    box(span, from, to, ink, title);
                    marks.add(Mark.caption(x1, x2, from, truth, inLetter, letter));
                }
            }

            /// A part of its height.
            void share(Health.Span<?> span, double top, double bottom, Ink ink, String title) {
                double y1 = from + (to - from) * top;
                double y2 = from + (to - from) * bottom;
                box(span, y1, y2, ink, title);
            }

            private void box(Health.Span<?> span, double y1, double y2, Ink ink, String title) {
                double x1 = seconds(span.from());
                double x2 = seconds(span.to());
                var told = title + span(span.from(), span.to());
                marks.add(Mark.box(x1, x2, y1, y2, ink, LEAST, told));
            }

            void halted(Health.Span<String> span, String who) {
                truth(span, Ink.HALTED, who + " " + HALTED);
            }

            void down(Health.Span<DownCause> down, String who) {
                truth(down, ink(down.what()), who + " actually " + words(down.what()));
            }

            void truth(Health.Span<?> span, Ink ink, String title) {
                if (seconds(span.to()) > truthDrawnTo) {
                    truthDrawnTo = Math.max(seconds(span.to()), seconds(span.from()) + moment);
                    box(span, truth, to, ink, title);
                }
            }
        }
    }

    private static List<SimTime> edges(Phases phases, SimTime end) {
        return Stream.of(phases.chaos(), phases.quiet(), phases.verify())
                .distinct()
                .filter(edge -> edge.isAfter(SimTime.ZERO) && edge.isBefore(end))
                .toList();
    }

    private static Mark rule(SimTime edge, XYPlot plot) {
        var range = plot.getRangeAxis().getRange();
        double x = seconds(edge);
        return Mark.line(x, range.getLowerBound(), x, range.getUpperBound(), Ink.MUTED, 1, 3, 3);
    }

    static String span(SimTime from, SimTime to) {
        return ", " + from + " to " + to + " (" + Quantity.time(to.nanos() - from.nanos()) + ")";
    }

    static double seconds(SimTime time) {
        return time.nanos() / NANOS;
    }
}
