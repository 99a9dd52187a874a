package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.program.LogLine.Source;
import io.faultline.report.text.LogLevel;
import io.faultline.report.text.LogTemplate;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Recognises the lines that a program prints at every start, such as its version or a warning
/// about a kernel setting. They say nothing about a failure, whatever their level.
final class StartupBanners {

    /// A start-up lasts this long beyond the program's first open port, or else beyond its start.
    private static final Duration STARTUP_MARGIN = Duration.ofMillis(200);

    /// @param startupEnd when the start-up is over
    private record Start(SimTime startupEnd, boolean isFirst, boolean hasListened) {}

    private final SimTime firstFaultOrFailure;

    /// The starts of each host by their trace index; looked up, never iterated.
    private final Map<String, TreeMap<Integer, Start>> startsByHost = new HashMap<>();

    /// The templates of the first start-ups; looked up, never iterated.
    private final Set<String> bannerTemplates = new HashSet<>();

    /// @param firstFaultOrFailure the first fault, or else the failure. A start-up that lasts until
    ///   then teaches nothing about banners
    StartupBanners(Trace trace, SimTime firstFaultOrFailure) {
        this.firstFaultOrFailure = firstFaultOrFailure;
        for (var entry : trace.only(ProgramStarted.class, PortOpened.class)) {
            var own = startsByHost.computeIfAbsent(entry.actor(), _ -> new TreeMap<>());
            var until = entry.time().plus(STARTUP_MARGIN);
            if (entry.what() instanceof ProgramStarted) {
                own.put(entry.index(), new Start(until, own.isEmpty(), false));
            } else if (!own.isEmpty() && !own.lastEntry().getValue().hasListened) {
                own.put(own.lastKey(), new Start(until, own.size() == 1, true));
            }
        }
    }

    /// Lines must be passed in order. An error or an exception is never a banner.
    boolean isBanner(LogLine line) {
        if (line.source() != Source.OUTPUT
                || line.level() == LogLevel.ERROR
                || !startsByHost.containsKey(line.host())) {
            return false;
        }
        var start = startsByHost.get(line.host()).floorEntry(line.entryIndex());
        if (start == null
                || line.time().isAfter(start.getValue().startupEnd)
                || LogLevel.namesException(line.text())) {
            return false;
        }
        var template = LogTemplate.of(line.text());
        if (start.getValue().isFirst && start.getValue().startupEnd.isBefore(firstFaultOrFailure)) {
            bannerTemplates.add(template);
        }
        return bannerTemplates.contains(template);
    }
}
