package io.faultline.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/// A finished command, with the CPU time of its process and all descendants.
///
/// The times are sampled, because the kernel credits a process only with the children that it has
/// waited for, and worker JVMs end after their parent. Each process may thus lack its last 100 ms.
///
/// @param wasStopped whether it was stopped before its end; the CPU time is that until then
/// @param output its standard output and error
/// @param cpuSecondsByOutputSize the CPU seconds at which the output was first seen with each size
///   in bytes
record MeteredProcess(
        int exitCode,
        double cpuSeconds,
        boolean wasStopped,
        String output,
        NavigableMap<Long, Double> cpuSecondsByOutputSize) {

    private static final long SAMPLE_INTERVAL_MILLIS = 100;

    /// How long a stopped command has to write its results.
    private static final long STOP_GRACE_MILLIS = 30_000;

    /// Runs a command to its end, or until a condition holds.
    ///
    /// @param isDone is asked periodically, with the CPU seconds so far
    /// @param log the file that receives its output
    static MeteredProcess run(List<String> command, DoublePredicate isDone, Path log)
            throws IOException, InterruptedException {
        var process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        var times = new HashMap<ProcessHandle, Duration>();
        var timeline = new TreeMap<Long, Double>();
        double seconds = 0;
        boolean wasStopped = false;
        try {
            while (!wasStopped && !process.waitFor(SAMPLE_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                long size = Files.size(log);
                seconds = sampleCpuSeconds(process, times);
                timeline.putIfAbsent(size, seconds);
                wasStopped = isDone.test(seconds);
            }
        } finally {
            stop(process);
        }
        return new MeteredProcess(
                process.waitFor(), seconds, wasStopped, Files.readString(log), timeline);
    }

    /// The CPU time until a text was printed, or all of it if the text did not appear earlier.
    double cpuSecondsUntil(String text) {
        int start = output.indexOf(text);
        if (start < 0) {
            return cpuSeconds;
        }
        long size = output.substring(0, start + text.length()).getBytes(UTF_8).length;
        var sample = cpuSecondsByOutputSize.ceilingEntry(size);
        return sample == null ? cpuSeconds : sample.getValue();
    }

    private static double sampleCpuSeconds(Process process, Map<ProcessHandle, Duration> times) {
        for (var member : processTree(process)) {
            member.info().totalCpuDuration().ifPresent(time -> times.put(member, time));
        }
        return times.values().stream().mapToLong(Duration::toNanos).sum() / 1e9;
    }

    private static void stop(Process process) throws InterruptedException {
        if (process.isAlive()) {
            var family = processTree(process);
            process.destroy();
            process.waitFor(STOP_GRACE_MILLIS, TimeUnit.MILLISECONDS);
            family.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<ProcessHandle> processTree(Process process) {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    }
}
