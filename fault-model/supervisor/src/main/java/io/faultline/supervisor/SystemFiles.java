package io.faultline.supervisor;

import io.faultline.supervisor.file.Device;
import io.faultline.supervisor.file.GeneratedDirectory;
import io.faultline.supervisor.file.GeneratedFile;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.ptrace.GuestLauncher;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Provides a simulated host's devices (such as `/dev/null` and `/dev/urandom`) and generates the
/// files in `/proc`, `/sys` and `/etc` that native programs commonly read.
final class SystemFiles {
    private static final String SELF = "/proc/self/";
    private static final String DESCRIPTORS = SELF + "fd/";
    private static final Map<String, String> ALIASES =
            Map.of(
                    "/dev/stdin",
                    DESCRIPTORS + 0,
                    "/dev/stdout",
                    DESCRIPTORS + 1,
                    "/dev/stderr",
                    DESCRIPTORS + 2);

    private final Kernel kernel;
    private final ProcessFiles processes;
    private final Map<String, String> fixed = new HashMap<>(); // never iterated

    SystemFiles(Kernel kernel, Map<String, String> defaults) {
        this.kernel = kernel;
        this.processes = new ProcessFiles(kernel);
        var processors = "0-" + (MachineCalls.PROCESSORS - 1) + "\n";
        long kilobytes = MachineCalls.MEMORY >> 10;
        fixed.put(
                "/etc/passwd",
                "root:x:0:0::/root:/bin/sh\nservice:x:%1$s:%1$s::/:/bin/sh\n"
                        .formatted(GuestLauncher.USER));
        fixed.put("/etc/group", "root:x:0:\nservice:x:" + GuestLauncher.USER + ":\n");
        fixed.put("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns\n");
        fixed.put("/etc/hostname", kernel.host().name() + "\n");
        fixed.put(
                "/proc/cpuinfo",
                IntStream.range(0, MachineCalls.PROCESSORS)
                        .mapToObj(SystemFiles::processor)
                        .collect(Collectors.joining()));
        fixed.put(
                "/proc/meminfo",
                "MemTotal: %1$s kB\nMemFree: %2$s kB\nMemAvailable: %2$s kB\n"
                        .formatted(kilobytes, kilobytes / 2));
        fixed.put("/proc/sys/kernel/osrelease", MachineCalls.RELEASE + "\n");
        fixed.put("/proc/sys/net/core/somaxconn", "4096\n");
        fixed.put("/proc/sys/vm/overcommit_memory", "1\n");
        fixed.put("/sys/devices/system/cpu/online", processors);
        fixed.put("/sys/devices/system/cpu/possible", processors);
        fixed.putAll(defaults);
    }

    private static String processor(int number) {
        return "processor\t: %1$s\nmodel name\t: Simulated processor\ncpu MHz\t\t: 1000.000\nphysical id\t: 0\ncore id\t\t: %1$s\n\n"
                .formatted(number);
    }

    private Optional<ProcessFiles.Entry> entry(GuestProcess process, String name) {
        return processes.entry(
                process,
                name.startsWith("/dev/fd")
                        ? SELF + name.substring("/dev/".length())
                        : ALIASES.getOrDefault(name, name));
    }

    /// The file to which a link in `/proc` points.
    Optional<String> linkTarget(GuestProcess process, String name) {
        return entry(process, name).flatMap(processes::linkTarget);
    }

    /// The target of a link in `/proc`; any other path unchanged.
    String followLink(GuestProcess process, String path) {
        return linkTarget(process, path).orElse(path);
    }

    /// Empty if the name is not that of a device or generated file.
    Optional<OpenFileDescription> open(GuestProcess process, String name, int flags) {
        return switch (name) {
            case "/dev/null" -> Optional.of(Device.reading(flags, _ -> new byte[0]));
            case NativeCommand.SDK_OUTPUT ->
                    Optional.of(Device.log(flags, kernel.host().openSdkOutput()));
            case "/dev/zero" -> Optional.of(Device.reading(flags, byte[]::new));
            case "/dev/random", "/dev/urandom" ->
                    Optional.of(Device.reading(flags, kernel::randomBytes));
            default ->
                    entry(process, name)
                            .flatMap(ProcessFiles.Entry::descriptor)
                            .or(() ->
                                    generated(process, name)
                                            .filter(_ ->
                                                    (flags & OpenFlags.ACCESS_MODE)
                                                            == OpenFlags.READ_ONLY));
        };
    }

    private Optional<OpenFileDescription> generated(GuestProcess process, String name) {
        return switch (name) {
            case ProcessFiles.ROOT ->
                    Optional.of(new GeneratedDirectory(name, processes.processes()));
            case "/proc/stat" -> Optional.of(new GeneratedFile(statistics()));
            case "/proc/uptime" ->
                    Optional.of(
                            new GeneratedFile(
                                    kernel.clock().monotonic() / GuestClock.SECOND + ".00 0.00\n"));
            default ->
                    entry(process, name)
                            .flatMap(processes::open)
                            .or(() -> Optional.ofNullable(fixed.get(name)).map(GeneratedFile::new));
        };
    }

    private String statistics() {
        var idle = " 0".repeat(10) + "\n";
        return "cpu "
                + idle
                + IntStream.range(0, MachineCalls.PROCESSORS)
                        .mapToObj(it -> "cpu" + it + idle)
                        .collect(Collectors.joining())
                + "btime "
                + Math.floorDiv(
                        kernel.clock().realtime() - kernel.clock().monotonic(), GuestClock.SECOND)
                + "\n";
    }
}
