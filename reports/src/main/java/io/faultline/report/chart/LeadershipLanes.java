package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.ElectionObserved.ElectionFailed;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.report.Result;
import io.faultline.report.chart.Figure.Legend;
import io.faultline.report.course.Course;
import io.faultline.report.course.Leaders;
import io.faultline.report.course.Leaders.Lead;

import org.jfree.chart.plot.XYPlot;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The leadership rows of a report's timeline: the leader of each term, stale leaders, elections
/// and membership views. They are drawn above the shards in the [HealthMap] and exported as CSV.
/// Empty if members elect no leader and have no views.
///
/// @param leaderPeriods the periods of each leader that a majority followed, and the gaps between
///   them
/// @param staleLeaders the periods in which a member considered itself leader without a majority
/// @param elections the won and lost elections
/// @param views the installed membership views
record LeadershipLanes(
        List<Reign> leaderPeriods,
        List<Reign> staleLeaders,
        List<Election> elections,
        ViewRow views) {

    private static final double WIDTH_PIXELS = 900;
    private static final double MARKER_PIXELS = 9;

    /// A period with one leader, or with none.
    record Reign(Optional<Lead> leadership, SimTime from, SimTime to) {
        String tooltip(String does) {
            return leadership
                    .map(who -> who.node() + does + " in term " + who.term())
                    .orElse("no leader");
        }

        private void appendCsvLine(String fact, StringBuilder csv) {
            var who = leadership.map(it -> it.node().name()).orElse("leader");
            var what = leadership.map(it -> "term " + it.term()).orElse("gone");
            Health.line(csv, who, "", fact, what, from, to);
        }
    }

    /// The end of an election.
    record Election(NodeId candidate, long term, boolean isWon, SimTime at) {}

    static LeadershipLanes of(Result result) {
        var trace = result.reading();
        var views = ViewRow.of(trace, result.outcome().clock());
        if (!trace.has(ElectionObserved.class)) {
            return new LeadershipLanes(List.of(), List.of(), List.of(), views);
        }
        var course = new Course(trace);
        var fold = new Fold(course);
        course.read();
        return fold.build(result.outcome().clock(), views);
    }

    boolean isEmpty() {
        return leaderPeriods.isEmpty();
    }

    /// The row labels, from top to bottom.
    List<String> rowLabels() {
        var names = new ArrayList<String>();
        if (!leaderPeriods.isEmpty()) {
            names.add("leader");
        }
        if (!staleLeaders.isEmpty()) {
            names.add("stale leader");
        }
        if (!elections.isEmpty()) {
            names.add("elections");
        }
        if (!views.isEmpty()) {
            names.add("view");
        }
        return names;
    }

    /// Draws the rows.
    ///
    /// @param top the y coordinate of the first row
    /// @param end the right end of the axis, in seconds
    void draw(XYPlot plot, double top, double end) {
        double y = top;
        if (!leaderPeriods.isEmpty()) {
            for (var reign : leaderPeriods) {
                var ink = reign.leadership.isPresent() ? Ink.HEALTHY : Ink.GONE;
                drawReign(plot, y, reign, ink, Ink.TEXT, " was leader");
            }
            y++;
        }
        if (!staleLeaders.isEmpty()) {
            for (var reign : staleLeaders) {
                drawReign(plot, y, reign, Ink.SUSPECTED, Ink.LETTER, " was a stale leader");
            }
            y++;
        }
        views.draw(plot, elections.isEmpty() ? y : y + 1);
        double half = MARKER_PIXELS * end / WIDTH_PIXELS;
        for (boolean isWon : List.of(false, true)) {
            double drawnTo = -1;
            for (var election : elections) {
                double x = HealthMap.seconds(election.at);
                if (election.isWon == isWon && x >= drawnTo) {
                    drawnTo = x + half;
                    var ink = isWon ? Ink.TEXT : Ink.BAD;
                    plot.addAnnotation(
                            Mark.caption(x - half, x + half, y, y + 1, ink, electionSymbol(isWon)));
                }
            }
        }
    }

    private static void drawReign(
            XYPlot plot, double y, Reign reign, Ink ink, Ink inLetter, String does) {
        double x1 = HealthMap.seconds(reign.from);
        double x2 = HealthMap.seconds(reign.to);
        var title = reign.tooltip(does) + HealthMap.span(reign.from, reign.to);
        plot.addAnnotation(Mark.box(x1, x2, y + 0.14, y + 0.86, ink, 1.4, title));
        // A separator, because one leader may follow another without a gap.
        plot.addAnnotation(Mark.line(x1, y + 0.14, x1, y + 0.86, Ink.TEXT, 1));
        reign.leadership.ifPresent(who ->
                plot.addAnnotation(
                        Mark.caption(x1, x2, y + 0.14, y + 0.86, inLetter, who.toString())));
    }

    static String electionSymbol(boolean isWon) {
        return isWon ? "▲" : "▽";
    }

    List<Legend> legend() {
        var legend = new ArrayList<Legend>();
        if (leaderPeriods.stream().anyMatch(reign -> reign.leadership.isEmpty())) {
            legend.add(Legend.box(Ink.GONE, "", "no leader"));
        }
        if (elections.stream().anyMatch(Election::isWon)) {
            legend.add(Legend.letter(electionSymbol(true), Ink.TEXT, "elected"));
        }
        if (!elections.stream().allMatch(Election::isWon)) {
            legend.add(Legend.letter(electionSymbol(false), Ink.BAD, "not elected"));
        }
        return legend;
    }

    /// CSV lines in the format of [Health#csv].
    String toCsv() {
        var csv = new StringBuilder();
        leaderPeriods.forEach(
                reign -> reign.appendCsvLine(reign.leadership.isEmpty() ? "truth" : "leads", csv));
        staleLeaders.forEach(reign -> reign.appendCsvLine("believes to lead", csv));
        for (var it : elections) {
            var what = (it.isWon ? "won" : "failed") + " in term " + it.term;
            Health.line(csv, it.candidate.name(), "", "election", what, it.at, it.at);
        }
        for (var view : views.views()) {
            var what = view.first().view() + " with " + view.first().members();
            Health.line(csv, "members", "", "view", what, view.from(), view.to());
        }
        return csv.toString();
    }

    private static final class Fold {
        private final Leaders leaderTracker;
        private final List<Reign> leaderPeriods = new ArrayList<>();
        private final Map<Lead, SimTime> staleSince = new LinkedHashMap<>();
        private final List<Reign> staleLeaders = new ArrayList<>();
        private final List<Election> elections = new ArrayList<>();
        private Optional<Lead> currentLeader = Optional.empty();
        private SimTime since = SimTime.ZERO;

        Fold(Course course) {
            leaderTracker = course.leaders();
            course.on(LeaderElected.class)
                    .then((entry, it) ->
                            elections.add(new Election(it.node(), it.term(), true, entry.time())));
            course.on(ElectionFailed.class)
                    .then((entry, it) ->
                            elections.add(new Election(it.node(), it.term(), false, entry.time())));
            leaderTracker.onChange(entry -> {
                changeLeader(leaderTracker.majorityLeader(), entry.time());
                updateStaleLeaders(entry.time());
            });
        }

        private void changeLeader(Optional<Lead> next, SimTime now) {
            if (!next.equals(currentLeader)) {
                endReign(now);
                currentLeader = next;
                since = now;
            }
        }

        private void endReign(SimTime now) {
            if (now.isAfter(since)) {
                leaderPeriods.add(new Reign(currentLeader, since, now));
            }
        }

        /// Updates the stale leaders. A new leader that is still gaining followers is not one.
        private void updateStaleLeaders(SimTime now) {
            currentLeader.ifPresent(staleSince::remove);
            Set<Lead> those = new HashSet<>(); // asked for members, never iterated
            for (var lead : leaderTracker.claimedLeaderships()) {
                if (!currentLeader.equals(Optional.of(lead))
                        && !leaderTracker.isPaused(lead.node())) {
                    those.add(lead);
                    staleSince.putIfAbsent(lead, now);
                }
            }
            for (var lead : List.copyOf(staleSince.keySet())) {
                if (!those.contains(lead)) {
                    endStalePeriod(lead, now);
                }
            }
        }

        private void endStalePeriod(Lead lead, SimTime now) {
            var from = staleSince.remove(lead);
            if (now.isAfter(from)) {
                staleLeaders.add(new Reign(Optional.of(lead), from, now));
            }
        }

        LeadershipLanes build(SimTime end, ViewRow views) {
            endReign(end);
            List.copyOf(staleSince.keySet()).forEach(lead -> endStalePeriod(lead, end));
            return new LeadershipLanes(leaderPeriods, staleLeaders, elections, views);
        }
    }
}
