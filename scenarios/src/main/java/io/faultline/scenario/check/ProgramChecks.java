package io.faultline.scenario.check;

import io.faultline.model.Bytes;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.NamedRole;
import io.faultline.model.fault.Restart;
import io.faultline.model.fault.Role;
import io.faultline.model.observation.SocketObserved.BytesReceived;
import io.faultline.scenario.Programs;
import io.faultline.scenario.format.Bindings;
import io.faultline.scenario.format.Bindings.Binding;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Pattern;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Within;
import io.faultline.scenario.program.ProgramCode;
import io.faultline.scenario.program.ProgramLaunch;

import java.util.List;
import java.util.stream.Stream;

/// Validates the `programs` section of a scenario: each program's code, libraries and agents must
/// be available, and the versions, roles and hosts that faults and expectations name must exist.
final class ProgramChecks extends ScenarioValidator {

    ProgramChecks(Bindings bindings, Problems problems) {
        super(bindings, problems);
    }

    @Override
    void check() {
        checkPrograms();
        checkVersions();
        checkRoles();
        checkSizes();
    }

    /// Programs make up the whole system, so there can be no modelled shards.
    private void checkPrograms() {
        if (!hasPrograms()) {
            return;
        }
        bindings.at("topology.partitions", Integer.class)
                .filter(partitions -> partitions.value() != 0)
                .ifPresent(partitions ->
                        problems.add(
                                partitions.place(),
                                "a scenario with programs must not have shards; remove"
                                        + " 'partitions'"));
        var programs = bindings.at("programs", Programs.class).orElseThrow().value();
        var missing = programs.sharedClassPath().missingLibraries();
        missing.ifPresent(mistake ->
                problems.add(
                        bindings.at("programs.libraries", List.class).orElseThrow().place(),
                        mistake));
        if (missing.isEmpty()) {
            for (var code : programs.code()) {
                code.allVersions().forEach(this::checkProgram);
                checkAgents(code, programs.launch(code.name()));
            }
        }
        checkActors(programs);
        bindings.all(Within.class).stream()
                .filter(within -> within.value().limit().isEmpty())
                .forEach(within ->
                        problems.add(
                                within.place(),
                                "the deadline cannot be computed for programs; specify it, as in"
                                        + " 'within: 30s'"));
    }

    /// A problem is reported at a setting that causes it, and so only once if it is inherited.
    private void checkProgram(ProgramCode code) {
        var version = code.version().map(".versions.%s"::formatted).orElse("");
        var path = "programs." + code.name() + version;
        var missing = code.missingLibraries();
        var keys =
                missing.isPresent()
                        ? List.of("libraries", "server", "service")
                        : List.of(
                                "command",
                                "directory",
                                "main",
                                "project",
                                "libraries",
                                "classPath");
        keys.stream()
                .flatMap(key -> bindings.at(path + "." + key, Object.class).stream())
                .findFirst()
                .ifPresent(setting ->
                        missing.or(code::mistake)
                                .ifPresent(problem -> problems.add(setting.place(), problem)));
    }

    private void checkAgents(ProgramCode code, ProgramLaunch launch) {
        var own = "programs." + code.name();
        var setting =
                Stream.of(own + ".jvmOptions", own + ".environment", "programs.jvmOptions", own)
                        .flatMap(path -> bindings.at(path, Object.class).stream())
                        .findFirst()
                        .orElseThrow();
        code.allVersions()
                .flatMap(version -> version.agentMistake(launch).stream())
                .forEach(problem -> problems.add(setting.place(), problem));
    }

    /// A restart must not switch to a version that a program lacks, or it would test nothing.
    private void checkVersions() {
        if (!hasPrograms() && !below("programs.").isEmpty()) {
            return; // The programs are invalid.
        }
        var programs = bindings.at("programs", Programs.class).map(Binding::value);
        for (var restart : bindings.all(Restart.class)) {
            var version = bindings.at(restart.path() + ".version", String.class);
            if (version.isPresent() && programs.isEmpty()) {
                problems.add(version.get().place(), "'version' requires programs");
            } else if (version.isPresent()) {
                checkVersion(programs.get(), restart.value(), version.get());
            }
        }
    }

    private void checkVersion(Programs programs, Restart restart, Binding<String> version) {
        var named = restart.nodes().nodes().stream().map(NodeId::name).toList();
        programs.hosts().stream()
                .filter(host -> named.isEmpty() || named.contains(host))
                .filter(host -> !programs.versions(host).contains(version.value()))
                .findFirst()
                .ifPresent(host ->
                        problems.add(
                                version.place(),
                                "%s has no version '%s'; add it to programs.%s.versions, or restart only the nodes that have it%s"
                                        .formatted(
                                                host,
                                                version.value(),
                                                programs.programOn(host).orElseThrow(),
                                                Names.hint(
                                                        version.value(),
                                                        programs.versions(host)))));
    }

    /// `by` matches one actor. With the name of a group it would match nothing, and an expectation
    /// with `count: 0` would always hold.
    private void checkActors(Programs programs) {
        for (var by : bindings.all(String.class)) {
            var program = programs.programs().get(by.value());
            if (by.path().endsWith(".by")
                    && !by.path().startsWith("programs.")
                    && program != null
                    && program.replicas().isPresent()) {
                problems.add(
                        by.place(),
                        "'by' must name one host, but %s has replicas; name one of %s, or remove 'by' to match any host"
                                .formatted(by.value(), Names.listed(programs.hosts(by.value()))));
            }
        }
    }

    /// The roles that faults refer to must be defined.
    private void checkRoles() {
        var described =
                below("roles.").stream()
                        .filter(name -> name.path().matches("roles\\.[^.]+#key"))
                        .map(Binding::value);
        var known = Stream.concat(described, Stream.of(Role.values()).map(Kind::name)).toList();
        for (var role : bindings.all(NamedRole.class)) {
            if (!known.contains(role.value().name())) {
                unknown("role", role, Names.listed(known), known);
            }
        }
    }

    /// A pattern over received bytes must give a size: to keep traces small, only the requested
    /// sizes are recorded.
    private void checkSizes() {
        for (Binding<?> found : bindings.all(Pattern.class)) {
            if (found.value() instanceof Pattern<?> pattern
                    && pattern.kind() == BytesReceived.class) {
                var size = pattern.values().get("size");
                if (!hasPrograms()) {
                    problems.add(found.place(), pattern.name() + " requires programs");
                } else if (size == null || size.equals(new Bytes(0))) {
                    problems.add(
                            found.place(),
                            pattern.name() + " must have a size above 0B, as in size: 100KB");
                }
            }
        }
    }
}
