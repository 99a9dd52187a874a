package io.faultline.supervisor;

import io.faultline.supervisor.file.Description;
import io.faultline.supervisor.file.Device;
import io.faultline.supervisor.file.GeneratedFile;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.ptrace.GuestLauncher;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The devices of a host, and the files in `/proc`, `/sys` and `/etc` that programs commonly read.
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

    /// The fields of `/proc/PID/stat` after the number of threads.
    private static final int LATER_FIELDS = 32;

    private final Kernel kernel;
    private final Map<String, String> fixed = new HashMap<>(); // never iterated

    SystemFiles(Kernel kernel, Map<String, String> defaults) {
        this.kernel = kernel;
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

    /// The name under `/proc/self`, if it has one there.
    private static String canonical(GuestProcess process, String name) {
        if (name.startsWith("/dev/")) {
            return name.startsWith("/dev/fd/")
                    ? SELF + name.substring("/dev/".length())
                    : ALIASES.getOrDefault(name, name);
        }
        var own = "/proc/" + process.id + "/";
        return name.startsWith(own) ? SELF + name.substring(own.length()) : name;
    }

    private static Optional<Description> descriptor(GuestProcess process, String name) {
        try {
            return name.startsWith(DESCRIPTORS)
                    ? Optional.ofNullable(
                            process.descriptors.find(
                                    Integer.parseInt(name.substring(DESCRIPTORS.length()))))
                    : Optional.empty();
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// The file to which a link in `/proc` points.
    Optional<String> linkTarget(GuestProcess process, String name) {
        var canonical = canonical(process, name);
        return switch (canonical) {
            case SELF + "exe" -> Optional.of(process.executable);
            case SELF + "cwd" -> Optional.of(process.directory);
            default ->
                    descriptor(process, canonical)
                            .filter(OpenFile.class::isInstance)
                            .map(it -> ((OpenFile) it).name());
        };
    }

    /// The target of a link in `/proc`; any other path as it is.
    String followLink(GuestProcess process, String path) {
        return linkTarget(process, path).orElse(path);
    }

    /// Empty if the name is not that of a device or generated file.
    Optional<Description> open(GuestProcess process, String name, int flags) {
        var canonical = canonical(process, name);
        return switch (canonical) {
            case "/dev/null" -> Optional.of(Device.reading(flags, _ -> new byte[0]));
            case "/dev/zero" -> Optional.of(Device.reading(flags, byte[]::new));
            case "/dev/random", "/dev/urandom" ->
                    Optional.of(Device.reading(flags, kernel::randomBytes));
            default ->
                    descriptor(process, canonical)
                            .or(() ->
                                    text(process, canonical)
                                            .filter(_ ->
                                                    (flags & OpenFlags.ACCESS_MODE)
                                                            == OpenFlags.READ_ONLY)
                                            .map(GeneratedFile::new));
        };
    }

    private Optional<String> text(GuestProcess process, String name) {
        return Optional.ofNullable(
                switch (name) {
                    case SELF + "maps" -> maps(process);
                    case SELF + "statm" -> "0 0 0 0 0 0 0\n";
                    case SELF + "stat" ->
                            "%s (%s) R %s %s %s%s %s%s\n"
                                    .formatted(
                                            process.id,
                                            process.name(),
                                            process.parentId(),
                                            process.group,
                                            process.session,
                                            " 0".repeat(13),
                                            process.threads.size(),
                                            " 0".repeat(LATER_FIELDS));
                    default -> fixed.get(name);
                });
    }

    /// The real list, without devices, inodes and the names of the supervisor's files.
    private String maps(GuestProcess process) {
        var text = new StringBuilder();
        kernel.real()
                .readText("/proc/" + process.threads.getFirst().tracee.tid() + "/maps")
                .lines()
                .forEach(line -> {
                    var fields = line.split(" +", 6);
                    var file = fields.length < 6 ? "" : kernel.mounts().name(fields[5]);
                    text.append(String.join(" ", fields[0], fields[1], fields[2], "00:00 0", file))
                            .append('\n');
                });
        return text.toString();
    }
}
