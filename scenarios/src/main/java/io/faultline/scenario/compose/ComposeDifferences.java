package io.faultline.scenario.compose;

import io.faultline.scenario.compose.ComposeService.Mount;
import io.faultline.scenario.format.DataFiles;
import io.faultline.scenario.format.Place;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Tells the user where a run differs from `docker compose up`, and what reaches it from outside
/// the project. A difference that would break a service is an error, and any other is a note.
record ComposeDifferences(ComposeProject project, List<ProgramTree> programs, DataFiles dataFiles) {

    void report() {
        var notApplied = new LinkedHashMap<List<String>, List<Occurrence>>();
        programs.forEach(it -> reportUnsupportedKeys(it, notApplied));
        notApplied
                .values()
                .forEach(all -> {
                    var key = all.getFirst().key;
                    reportNote(
                            key.place(),
                            "%s of %s is not applied: %s"
                                    .formatted(
                                            key.key(),
                                            all.stream()
                                                    .map(Occurrence::service)
                                                    .collect(Collectors.joining(", ")),
                                            key.reason()));
                });
        programs.forEach(this::reportBindMounts);
        reportSharedMounts();
    }

    private record Occurrence(String service, UnsupportedKey key) {}

    /// @param notApplied collects the keys that are not refused, so that each gets one note
    private void reportUnsupportedKeys(
            ProgramTree program, Map<List<String>, List<Occurrence>> notApplied) {
        var service = program.service();
        var mounted = program.retainedMounts().stream().map(Mount::place).toList();
        var replaced =
                service.mounts().stream()
                        .map(Mount::place)
                        .filter(it -> !mounted.contains(it))
                        .toList();
        for (var key :
                program.runsImage() ? service.unsupportedKeys() : List.<UnsupportedKey>of()) {
            var path = service.name() + "." + key.key();
            if (replaced.contains(key.place())) {
                continue;
            }
            if (key.isRefused()) {
                dataFiles
                        .problems()
                        .add(
                                key.place(),
                                "%s is not supported: %s; in the scenario, add '%s' to compose.exclude to run without it, or '%s' to run without the service"
                                        .formatted(path, key.reason(), path, service.name()));
            } else {
                notApplied
                        .computeIfAbsent(List.of(key.key(), key.reason()), _ -> new ArrayList<>())
                        .add(new Occurrence(service.name(), key));
            }
        }
    }

    private void reportBindMounts(ProgramTree program) {
        var name = program.service().name();
        for (var mount : program.retainedMounts()) {
            if (mount.kind() != Mount.Kind.BIND) {
                continue;
            }
            var source = Path.of(mount.source().orElseThrow());
            if (!program.runsImage()) {
                reportNote(
                        mount.place(),
                        "%s is not mounted, because programs.%s replaces the image"
                                .formatted(source, program.programName()));
            } else if (Files.notExists(source)) {
                reportNote(
                        mount.place(),
                        "%s does not exist, so %s mounts an empty directory"
                                .formatted(source, name));
            } else if (!source.startsWith(project.directory())) {
                reportNote(
                        mount.place(),
                        "%s mounts %s from outside the project".formatted(name, source));
            }
        }
    }

    private record Use(ProgramTree program, Mount mount) {}

    private void reportSharedMounts() {
        var uses = new LinkedHashMap<String, List<Use>>();
        for (var program : programs) {
            for (var mount : program.runsImage() ? program.retainedMounts() : List.<Mount>of()) {
                mount.source()
                        .ifPresent(it ->
                                uses.computeIfAbsent(it, _ -> new ArrayList<>())
                                        .add(new Use(program, mount)));
            }
        }
        uses.forEach((source, all) -> {
            var users =
                    all.stream()
                            .map(Use::program)
                            .map(it ->
                                    (it.isReplicated() ? "the replicas of " : "")
                                            + it.service().name())
                            .distinct()
                            .toList();
            boolean isShared = users.size() > 1 || all.getFirst().program.isReplicated();
            if (isShared && all.stream().anyMatch(it -> !it.mount.isReadOnly())) {
                reportNote(
                        all.getLast().mount.place(),
                        "%s is not shared by %s: each host has its own copy, and does not see what another writes"
                                .formatted(source, String.join(", ", users)));
            }
        });
    }

    /// Reported for an invalid project too, because an unset variable often causes its errors.
    void reportVariables() {
        var reported = new HashSet<String>();
        for (var variable : project.unsetVariables()) {
            if (reported.add(variable.name())) {
                reportNote(
                        variable.place(),
                        "the variable %s is not set, and reads as empty; set it in .env"
                                .formatted(variable.name()));
            }
        }
        if (!project.variablesFromProcess().isEmpty()) {
            reportNote(
                    Place.whole(project.files().getFirst().toString()),
                    "uses these variables of your environment, whose values are stored with the"
                            + " results: "
                            + String.join(", ", project.variablesFromProcess()));
        }
    }

    private void reportNote(Place place, String text) {
        dataFiles.noteListener().accept(place.problem(text).toString());
    }
}
