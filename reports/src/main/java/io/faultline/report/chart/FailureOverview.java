package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.report.Result;
import io.faultline.report.belief.Standing;
import io.faultline.report.chart.Axes.Label;
import io.faultline.report.chart.UnitCounts.Column;
import io.faultline.report.text.Quantity;

import org.jfree.chart.plot.CombinedDomainXYPlot;
import org.jfree.chart.plot.XYPlot;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// A failure at a glance, at any scale: the faults, the number of shards or hosts in each state,
/// the quorum, and the success rate of clients, on one time axis.
public record FailureOverview() implements Figure {

    private static final int WIDTH = 1040;
    private static final int PHONE_WIDTH = 360;
    private static final int PIXELS_PER_TICK = 85;
    private static final int MARGIN = 20;
    private static final int NAMES = 110;
    private static final int LANE = 22;
    private static final int GAP = 16;
    private static final int AXIS = 28;
    private static final int UNITS_HEIGHT = 170;
    private static final int CLIENTS_HEIGHT = 70;

    /// In pixels, so that one unit or request in 100,000 is visible.
    private static final double MIN_BAND = 2;

    /// If fewer than one unit in this number is ever affected, the axis shows only its top.
    private static final int ZOOM_RATIO = 10;

    @Override
    public String title() {
        return "Overview";
    }

    @Override
    public Drawing draw(Result result) {
        return Overview.of(result)
                .filter(Overview::showsFailure)
                .map(FailureOverview::drawBoth)
                .orElseGet(() -> Drawing.nothing("Nothing failed in this run."));
    }

    /// The style sheet shows the one that fits the screen.
    private static Drawing drawBoth(Overview overview) {
        var wide = new Panels(overview, WIDTH).draw();
        var narrow =
                new Panels(overview, PHONE_WIDTH)
                        .draw()
                        .svg()
                        .replaceFirst(
                                "class=\"figure\"", "class=\"figure narrow\" display=\"none\"");
        return new Drawing(wide.lookFor(), wide.svg() + narrow, wide.legend(), wide.csv());
    }

    /// The plots from top to bottom, with the legend and the caption that they add up to.
    private static final class Panels {
        private final Overview overview;
        private final UnitCounts units;
        private final Columns time;
        private final int width;
        private final double end;
        private final CombinedDomainXYPlot all;
        private final List<Legend> legend = new ArrayList<>();
        private final List<String> caption = new ArrayList<>();
        private int height = AXIS;

        Panels(Overview overview, int width) {
            this.overview = overview;
            this.width = width;
            units = overview.units();
            time = overview.time();
            end = HealthMap.seconds(new SimTime(time.end()));
            all = new CombinedDomainXYPlot(Axes.time(0, end, width / PIXELS_PER_TICK));
        }

        Drawing draw() {
            addLanes();
            if (overview.showsUnits()) {
                addUnits();
            } else {
                caption.add("No %s was down or suspected.".formatted(overview.noun()));
            }
            if (overview.clients().count() > 0) {
                addClients();
            }
            all.setGap(GAP);
            Axes.undecorate(all, GAP / 2.0, MARGIN);
            var text = String.join(" ", caption);
            var svg = FigureGraphics.svg(text, all, width, height);
            return new Drawing(text, svg, legend, overview.csv());
        }

        private void add(XYPlot plot, int pixels) {
            all.add(plot, pixels);
            height += pixels + GAP;
        }

        /// A lane for each kind of fault, and for the loss of the quorum.
        private void addLanes() {
            var lanes = Lanes.of(overview.faults(), end, width - MARGIN - NAMES, MARGIN);
            var labels = new ArrayList<Label>();
            for (int lane = 0; lane < lanes.size(); lane++) {
                labels.add(new Label(lane + 0.5, lanes.name(lane)));
            }
            var marks = new ArrayList<Mark>();
            addLane(overview.majorityGone(), Ink.GONE, labels, marks);
            addLane(overview.quorumLost(), Ink.BAD, labels, marks);
            if (labels.isEmpty()) {
                return;
            }
            var plot = Axes.plot(null, Axes.labelled(0, labels.size(), labels, Ink.TEXT));
            for (int lane = 0; lane < lanes.size(); lane++) {
                for (var placed : lanes.lanes().get(lane)) {
                    HealthMap.bar(plot, placed, lane);
                }
            }
            marks.forEach(plot::addAnnotation);
            add(plot, labels.size() * LANE);
            if (lanes.size() > 0) {
                legend.add(Legend.box(Ink.FAULT, "", "fault active"));
            }
        }

        private static void addLane(List<Bar> bars, Ink ink, List<Label> labels, List<Mark> marks) {
            if (!bars.isEmpty()) {
                int y = labels.size();
                labels.add(new Label(y + 0.5, bars.getFirst().lane()));
                bars.forEach(it ->
                        marks.add(
                                Mark.box(
                                        it.from(), it.to(), y + 0.3, y + 0.7, ink, 3, it.title())));
            }
        }

        private void addUnits() {
            int total = units.total();
            int floor =
                    units.peak() * ZOOM_RATIO < total ? total - 2 * Math.max(1, units.peak()) : 0;
            var plot = plot(floor, total, unitLabels(floor));
            var ground = units.hasBeliefs() ? "considered healthy" : "up";
            plot.addAnnotation(Mark.box(0, end, floor, total, Ink.HEALTHY, 0, ""));
            legend.add(Legend.box(Ink.HEALTHY, "", ground));
            double least = MIN_BAND * (total - floor) / UNITS_HEIGHT;
            if (units.hasBeliefs()) {
                addBeliefs(plot, least);
            } else {
                addBand(plot, Column::down, Ink.FAILED, "down", least, new double[time.count()]);
            }
            caption.add(describePeak());
            if (floor > 0) {
                caption.add("The axis starts at %s.".formatted(Quantity.count(floor)));
            }
            overview.rule().ifPresent(rule -> addQuorum(plot, rule, floor));
            if (!overview.quorumLost().isEmpty()) {
                double first = overview.quorumLost().getFirst().from();
                plot.addAnnotation(Mark.line(first, floor, first, total, Ink.TEXT, 1, 2, 3));
                caption.add(
                        "The quorum was first considered lost at %s."
                                .formatted(Quantity.time(Math.round(first * 1e9))));
            }
            add(plot, UNITS_HEIGHT);
        }

        /// The top is the total, with its noun; round numbers that would touch it are left out.
        private List<Label> unitLabels(int floor) {
            int total = units.total();
            var labels =
                    new ArrayList<>(
                            Axes.steps(floor, total, Math.min(6, total - floor), ValueUnit.NUMBER));
            labels.removeIf(it -> (total - it.at()) * UNITS_HEIGHT / (total - floor) < LANE);
            labels.add(new Label(total, Quantity.count(total, overview.noun())));
            return labels;
        }

        /// The bands hang from the top, so that the healthy units can be read against the quorum.
        private void addBeliefs(XYPlot plot, double least) {
            var depths = new double[time.count()];
            addBand(plot, Column::failed, Ink.FAILED, Standing.FAILED.label(), least, depths);
            addBand(
                    plot,
                    Column::recovering,
                    Ink.REDISTRIBUTING,
                    Standing.RECOVERING.label(),
                    least,
                    depths);
            addBand(
                    plot,
                    Column::suspected,
                    Ink.SUSPECTED,
                    Standing.SUSPECTED.label(),
                    least,
                    depths);
            if (units.columns().stream().anyMatch(it -> it.down() > 0)) {
                var up = values(i -> units.total() - units.columns().get(i).down());
                plot.addAnnotation(Mark.steps(edges(), up, Ink.TEXT));
                legend.add(Legend.line(Ink.TEXT, false, "actually up and reachable"));
            }
        }

        /// @param depths how far the bands above reach down in each column; this one is added
        private void addBand(
                XYPlot plot,
                ToIntFunction<Column> count,
                Ink ink,
                String name,
                double least,
                double[] depths) {
            if (units.columns().stream().allMatch(it -> count.applyAsInt(it) == 0)) {
                return;
            }
            var top = values(i -> units.total() - depths[i]);
            for (int i = 0; i < depths.length; i++) {
                int some = count.applyAsInt(units.columns().get(i));
                depths[i] += some == 0 ? 0 : Math.max(least, some);
            }
            var bottom = values(i -> Math.max(0, units.total() - depths[i]));
            plot.addAnnotation(Mark.band(edges(), bottom, top, ink));
            legend.add(Legend.box(ink, "", name));
        }

        private String describePeak() {
            int unhealthy =
                    units.columns().stream().mapToInt(Column::unhealthy).max().orElseThrow();
            int down = units.columns().stream().mapToInt(Column::down).max().orElseThrow();
            var total = Quantity.count(units.total(), overview.noun());
            if (unhealthy == 0) {
                return "Down at the worst moment: %s of %s.".formatted(Quantity.count(down), total);
            }
            return "Suspected, failed or recovering at the worst moment: %s of %s."
                    .formatted(Quantity.count(unhealthy), total);
        }

        private void addQuorum(XYPlot plot, QuorumRule rule, int floor) {
            var needed = values(i -> overview.needed(units.columns().get(i)));
            int atFirst = overview.needed(Column.NONE);
            var name =
                    "quorum: %s %s"
                            .formatted(
                                    Quantity.count(atFirst),
                                    rule.countsSuspected() ? "healthy or suspected" : "healthy");
            if (DoubleStream.of(needed).anyMatch(it -> it < floor || it > units.total())) {
                caption.add("The quorum, %s, is off the scale.".formatted(Quantity.count(atFirst)));
                return;
            }
            boolean varies = DoubleStream.of(needed).anyMatch(it -> it != atFirst);
            plot.addAnnotation(Mark.steps(edges(), needed, Ink.TEXT, 7, 4));
            legend.add(Legend.line(Ink.TEXT, true, name + (varies ? " at first" : "")));
        }

        private void addClients() {
            var clients = overview.clients();
            var labels =
                    List.of(
                            new Label(0, "0 %"),
                            new Label(0.5, "50 %"),
                            new Label(1, "success 100 %"));
            var plot = plot(0, 1, labels);
            var rates = clients.successRates();
            var shown =
                    values(i ->
                            rates[i] < 1
                                    ? Math.min(rates[i], 1 - MIN_BAND / CLIENTS_HEIGHT)
                                    : rates[i]);
            plot.addAnnotation(Mark.band(edges(), values(_ -> 0), shown, Ink.WAITING));
            legend.add(Legend.box(Ink.WAITING, "", "requests that succeeded"));
            if (clients.failureCount() > 0) {
                plot.addAnnotation(Mark.band(edges(), shown, values(_ -> 1), Ink.BAD));
                legend.add(Legend.box(Ink.BAD, "", "requests that failed"));
            }
            caption.add(
                    "Failed requests in the whole run: %s of %s.%s"
                            .formatted(
                                    Quantity.count(clients.failureCount()),
                                    Quantity.count(clients.count()),
                                    DoubleStream.of(rates).anyMatch(Double::isNaN)
                                            ? " The success rate is blank where no request ended."
                                            : ""));
            add(plot, CLIENTS_HEIGHT);
        }

        private static XYPlot plot(double from, double to, List<Label> labels) {
            var axis = Axes.ascending(from, to, labels);
            axis.setTickMarksVisible(true);
            axis.setTickMarkPaint(Ink.MUTED.paint());
            return Axes.plot(null, axis);
        }

        private double[] values(IntToDoubleFunction ofColumn) {
            return IntStream.range(0, time.count()).mapToDouble(ofColumn).toArray();
        }

        /// Where the columns begin, and where the last ends, in seconds.
        private double[] edges() {
            return IntStream.rangeClosed(0, time.count())
                    .mapToDouble(i -> Math.min(end, HealthMap.seconds(new SimTime(time.from(i)))))
                    .toArray();
        }
    }
}
