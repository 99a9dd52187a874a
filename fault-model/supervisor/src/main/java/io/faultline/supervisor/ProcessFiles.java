package io.faultline.supervisor;

import io.faultline.supervisor.file.GeneratedDirectory;
import io.faultline.supervisor.file.GeneratedFile;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.ptrace.GuestLauncher;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Generates the `/proc/PID` directories of a simulated host's processes, as far as tools such as
/// `ps` and libraries such as psutil read them (`proc_pid(5)`).
record ProcessFiles(Kernel kernel) {

    static final String ROOT = "/proc";

    private static final List<String> ENTRIES =
            List.of("cmdline", "comm", "cwd", "exe", "fd", "maps", "stat", "statm", "status");

    /// The fields of `stat` after the start time.
    private static final int LATER_FIELDS = 30;

    private static final int COMM_LENGTH = 15;

    /// A name in the directory of a process.
    ///
    /// @param rest empty for the directory itself
    record Entry(GuestProcess process, String rest) {

        Optional<OpenFileDescription> descriptor() {
            return Optional.of(rest)
                    .filter(it -> it.startsWith("fd/"))
                    .flatMap(it -> number(it.substring("fd/".length())))
                    .map(process.descriptors::find);
        }
    }

    /// Empty unless the name is in the directory of a process.
    Optional<Entry> entry(GuestProcess caller, String name) {
        if (!name.startsWith(ROOT + "/")) {
            return Optional.empty();
        }
        var parts = name.substring(ROOT.length() + 1).split("/", 2);
        var owner =
                parts[0].equals("self")
                        ? Optional.of(caller)
                        : number(parts[0])
                                .flatMap(id ->
                                        kernel.processes().all().stream()
                                                .filter(it -> it.id == id)
                                                .findFirst());
        return owner.map(it -> new Entry(it, parts.length > 1 ? parts[1] : ""));
    }

    private static Optional<Integer> number(String text) {
        return Optional.of(text)
                .filter(it ->
                        !it.isEmpty()
                                && it.length() < 10
                                && it.chars().allMatch(Character::isDigit))
                .map(Integer::valueOf);
    }

    /// The names in `/proc`.
    List<String> processes() {
        return Stream.concat(
                        kernel.processes().all().stream().map(it -> "" + it.id), Stream.of("self"))
                .toList();
    }

    Optional<String> linkTarget(Entry entry) {
        return switch (entry.rest) {
            case "exe" -> Optional.of(entry.process.executable);
            case "cwd" -> Optional.of(entry.process.directory);
            default ->
                    entry.descriptor()
                            .filter(OpenFile.class::isInstance)
                            .map(it -> ((OpenFile) it).name());
        };
    }

    Optional<OpenFileDescription> open(Entry entry) {
        var process = entry.process;
        var name = process.name().substring(0, Math.min(process.name().length(), COMM_LENGTH));
        var state = process.hasExited() ? "Z" : "S";
        return Optional.ofNullable(
                switch (entry.rest) {
                    case "" -> new GeneratedDirectory(ROOT + "/" + process.id, ENTRIES);
                    case "fd" ->
                            new GeneratedDirectory(
                                    ROOT + "/" + process.id + "/fd",
                                    IntStream.of(process.descriptors.numbers())
                                            .mapToObj(Integer::toString)
                                            .toList());
                    case "cmdline" -> new GeneratedFile(real(process, "cmdline"));
                    case "comm" -> new GeneratedFile(name + "\n");
                    case "maps" -> new GeneratedFile(maps(process));
                    case "statm" -> new GeneratedFile("0 0 0 0 0 0 0\n");
                    case "stat" ->
                            new GeneratedFile(
                                    "%s (%s) %s %s %s %s%s %s 0 %s%s\n"
                                            .formatted(
                                                    process.id,
                                                    name,
                                                    state,
                                                    process.parentId(),
                                                    process.group,
                                                    process.session,
                                                    " 0".repeat(13),
                                                    process.threads.size(),
                                                    process.started / TimeCalls.CLOCK_TICK,
                                                    " 0".repeat(LATER_FIELDS)));
                    case "status" ->
                            new GeneratedFile(
                                    "Name:\t%s\nState:\t%s\nTgid:\t%3$s\nPid:\t%3$s\nPPid:\t%4$s\nUid:%5$s\nGid:%5$s\nThreads:\t%6$s\n"
                                            .formatted(
                                                    name,
                                                    state,
                                                    process.id,
                                                    process.parentId(),
                                                    ("\t" + GuestLauncher.USER).repeat(4),
                                                    process.threads.size()));
                    default -> null;
                });
    }

    private String real(GuestProcess process, String file) {
        return process.hasExited()
                ? ""
                : kernel.real()
                        .readText(
                                ROOT + "/" + process.threads.getFirst().tracee.tid() + "/" + file);
    }

    /// The real list, without devices, inodes and the names of the supervisor's files.
    private String maps(GuestProcess process) {
        var text = new StringBuilder();
        real(process, "maps")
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
