package io.faultline.benchmark;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Runs a benchmark's main class in a fresh child JVM with fixed heap and GC options, and returns
/// its output, so that measurements do not influence each other.
final class ForkedJvm {

    /// A 4 GB heap, a collector without concurrent barriers, and a young generation that is not
    /// much larger than the CPU caches.
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-Xmx4g",
                    "-XX:+UseParallelGC",
                    "-XX:+UseCompactObjectHeaders",
                    "-Xmn256m",
                    "--add-exports",
                    "java.base/jdk.internal.vm=ALL-UNNAMED");

    private ForkedJvm() {}

    /// Runs a class in a new JVM, which inherits standard error.
    ///
    /// @return its standard output; empty if it failed
    static Optional<String> runForOutput(Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        return runForOutput(List.of(), main, arguments);
    }

    /// Like [#runForOutput(Class, String...)], with extra JVM options that override the defaults.
    static Optional<String> runForOutput(List<String> options, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        command.addAll(JVM_OPTIONS);
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        var process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var answer = process.inputReader().readAllAsString().strip();
        return process.waitFor() == 0 ? Optional.of(answer) : Optional.empty();
    }

    /// Describes this JVM, the machine and its current load.
    static String describeEnvironment() {
        var system = ManagementFactory.getOperatingSystemMXBean();
        return String.format(
                Locale.ROOT,
                "%s %s, %d processors, %s, load %.1f",
                System.getProperty("java.vm.name"),
                System.getProperty("java.vm.version"),
                system.getAvailableProcessors(),
                system.getArch(),
                system.getSystemLoadAverage());
    }
}
