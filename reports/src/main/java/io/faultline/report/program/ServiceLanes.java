package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.model.entity.EntityActivity;
import io.faultline.model.entity.WorkerLoad;
import io.faultline.model.history.AttemptSeries;
import io.faultline.report.text.Quantity;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds two lanes of the timeline for each bundled service: its queue and its failed calls.
record ServiceLanes(ProgramRun run) {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int HEIGHT = 34;
    private static final int CAPTION_HEIGHT = 14;

    /// A longer run has several seconds in each bar.
    private static final int MAX_BARS = 300;

    /// The services whose workers were exhausted for longest come first.
    List<Lane> lanes() {
        var byService =
                EntityActivity.in(run.trace()).workers().stream()
                        .collect(
                                Collectors.groupingBy(
                                        WorkerLoad::service,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return byService.entrySet().stream()
                .sorted(
                        Comparator.comparingLong(it ->
                                -it.getValue().stream()
                                        .flatMap(load -> load.seconds().values().stream())
                                        .mapToLong(WorkerLoad.Second::exhaustedNanos)
                                        .sum()))
                .flatMap(it ->
                        Stream.of(queueLane(it.getKey(), it.getValue()), successLane(it.getKey())))
                .toList();
    }

    private int secondsPerBar() {
        return (int) (run.endTime().nanos() / SECOND / MAX_BARS + 1);
    }

    private int bars() {
        return (int) (run.endTime().nanos() / SECOND / secondsPerBar() + 1);
    }

    private Lane queueLane(String service, List<WorkerLoad> replicas) {
        int step = secondsPerBar();
        var queues = new long[bars()];
        Arrays.setAll(
                queues,
                i ->
                        replicas.stream()
                                .mapToLong(it ->
                                        it
                                                .seconds()
                                                .subMap(i * step, (i + 1) * step)
                                                .values()
                                                .stream()
                                                .mapToInt(WorkerLoad.Second::longestQueue)
                                                .max()
                                                .orElse(0))
                                .sum());
        long longest = Arrays.stream(queues).max().orElseThrow();
        var lane = new Lane(service + " queue", HEIGHT);
        lane.addGridLine(
                CAPTION_HEIGHT,
                longest == 0
                        ? "no request waited"
                        : "up to " + Quantity.count(longest, "request") + " waited");
        for (int i = 0; i < queues.length; i++) {
            addBar(
                    lane,
                    i,
                    0,
                    (double) queues[i] / Math.max(1, longest),
                    "f-suspected",
                    Quantity.count(queues[i], "request") + " waited");
        }
        return lane;
    }

    /// A call counts when it ends.
    private Lane successLane(String service) {
        var ended = new int[bars()];
        var succeeded = new int[bars()];
        run.clientHistory().requests().dependencies().stream()
                .filter(it -> it.callee().equals(service))
                .flatMap(it -> it.series().attempts(run.endTime().nanos()))
                .forEach(it -> {
                    int bar =
                            (int)
                                    Math.min(
                                            ended.length - 1,
                                            it.endedAt() / SECOND / secondsPerBar());
                    ended[bar]++;
                    succeeded[bar] +=
                            it.outcome() == AttemptSeries.Outcome.ANSWERED
                                            && !it.isError()
                                            && !it.isRefusal()
                                    ? 1
                                    : 0;
                });
        var lane = new Lane(service + " success", HEIGHT);
        lane.addGridLine(CAPTION_HEIGHT, "100 % of the calls");
        for (int i = 0; i < ended.length; i++) {
            if (ended[i] > 0) {
                double share = (double) succeeded[i] / ended[i];
                var text =
                        "%s of %s succeeded"
                                .formatted(
                                        Quantity.count(succeeded[i]),
                                        Quantity.count(ended[i], "call"));
                addBar(lane, i, 0, share, "f-healthy", text);
                addBar(lane, i, share, 1, "f-failed", text);
            }
        }
        return lane;
    }

    /// @param low where the bar begins, as a share of the lane's height
    private void addBar(
            Lane lane, int index, double low, double high, String cssClass, String text) {
        if (high <= low) {
            return;
        }
        int room = HEIGHT - CAPTION_HEIGHT;
        int height = (int) Math.ceil((high - low) * room);
        var from = new SimTime(index * secondsPerBar() * SECOND);
        var to =
                new SimTime(
                        Math.min(run.endTime().nanos(), from.nanos() + secondsPerBar() * SECOND));
        lane.add(
                new Lane.Mark(
                        from,
                        to,
                        HEIGHT - (int) Math.ceil(high * room),
                        height,
                        cssClass,
                        "",
                        () -> text + " from " + Timestamps.formatInstant(from)));
    }
}
