package io.faultline.scenario.check;

import io.faultline.model.Bytes;
import io.faultline.model.Kind;
import io.faultline.model.fault.NamedRole;
import io.faultline.model.fault.Role;
import io.faultline.model.observation.SocketObserved.BytesReceived;
import io.faultline.scenario.Programs;
import io.faultline.scenario.format.Bindings;
import io.faultline.scenario.format.Bindings.Binding;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Pattern;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Within;
import io.faultline.scenario.program.ProgramSettings;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Whether the programs of a scenario can start, and what is asked of them can be known.
final class ProgramChecks extends Checks {

    ProgramChecks(Bindings bindings, Problems problems) {
        super(bindings, problems);
    }

    @Override
    void check() {
        checkPrograms();
        checkRoles();
        checkSizes();
    }

    /// Programs are the whole system.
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
        var missing = programs.missing();
        missing.ifPresent(mistake ->
                problems.add(
                        bindings.at("programs.libraries", List.class).orElseThrow().place(),
                        mistake));
        (missing.isEmpty() ? programs.programs() : Map.<String, ProgramSettings>of())
                .forEach((name, program) ->
                        program.main()
                                .flatMap(_ -> programs.mistake(name))
                                .ifPresent(mistake ->
                                        problems.add(
                                                bindings.at(
                                                                "programs." + name + ".main",
                                                                String.class)
                                                        .orElseThrow()
                                                        .place(),
                                                mistake)));
        bindings.all(Within.class).stream()
                .filter(within -> within.value().limit().isEmpty())
                .forEach(within ->
                        problems.add(
                                within.place(),
                                "the deadline cannot be computed for programs; specify it, as in"
                                        + " 'within: 30s'"));
    }

    /// The roles that faults ask for.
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

    /// So much is received in a run that only those sizes are observed that are asked for.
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
