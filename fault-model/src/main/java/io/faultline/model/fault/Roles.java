package io.faultline.model.fault;

import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.RegexLiteral;
import io.faultline.model.RemainingKeys;
import io.faultline.model.RoleRegistry;
import io.faultline.model.Setting;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.ProgramObserved.PortClosed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The `roles` section of a scenario, which maps role names such as `leader` to a [RoleRule].
/// During a run it tracks each program's open ports and output, so that faults can target the
/// current holder of a role.
public record Roles(
        @RemainingKeys @Setting("the rule that identifies the role with this name")
                Map<String, RoleRule> rules)
        implements Part {

    public Roles {
        rules = Collections.unmodifiableMap(new LinkedHashMap<>(rules));
        if (rules.isEmpty()) {
            throw new IllegalArgumentException(
                    "roles must define at least one role, such as leader: { listensOn: 2888 }");
        }
    }

    @Override
    public void install(PartContext context) {
        var cast = new Cast();
        Kronos.onObservation(cast::observe);
        context.shared(RoleRegistry.class, () -> cast);
    }

    /// Calls a reader after each entry of a finished trace that may change a program's roles.
    public void replayRoleChanges(Trace trace, BiConsumer<Trace.Entry, RoleRegistry> reader) {
        var cast = new Cast();
        for (var entry : trace.only(ProgramObserved.class, NodeCrashed.class)) {
            cast.observe(entry);
            reader.accept(entry, cast);
        }
    }

    /// Tracks from observations which programs have which roles.
    final class Cast implements RoleRegistry {
        private final Map<String, Shown> stateByProgram =
                new HashMap<>(); // looked up, never iterated
        private final List<Speech> outputMatchers =
                rules.entrySet().stream().flatMap(rule -> Speech.of(rule).stream()).toList();

        /// The state observed of a program since it started.
        ///
        /// @param announcedRoles the roles whose `printed` line the program has printed
        private record Shown(Set<Integer> openPorts, Set<String> announcedRoles) {}

        /// Matchers for the output lines that begin and end a role.
        private record Speech(
                String role, Predicate<String> beginsRole, Predicate<String> endsRole) {

            static Optional<Speech> of(Map.Entry<String, RoleRule> role) {
                var rule = role.getValue();
                return rule.printed()
                        .map(begin ->
                                new Speech(
                                        role.getKey(),
                                        RegexLiteral.predicateFor(begin),
                                        rule.until()
                                                .map(RegexLiteral::predicateFor)
                                                .orElse(_ -> false)));
            }
        }

        void observe(Trace.Entry entry) {
            switch (entry.what()) {
                case NodeCrashed(var node) -> stateByProgram.remove(node.name());
                case ProgramObserved program -> observe(program, entry.actor());
                default -> {}
            }
        }

        private void observe(ProgramObserved program, String name) {
            switch (program) {
                case ProgramStarted _, ProgramExited _ -> stateByProgram.remove(name);
                case PortOpened(var port) -> stateOf(name).openPorts.add(port);
                case PortClosed(var port) -> stateOf(name).openPorts.remove(port);
                case Printed(var line, _) ->
                        outputMatchers.forEach(it -> matchOutputLine(line, it, name));
                default -> {}
            }
        }

        private void matchOutputLine(String line, Speech speech, String name) {
            if (speech.beginsRole.test(line)) {
                stateOf(name).announcedRoles.add(speech.role);
            } else if (speech.endsRole.test(line)) {
                stateOf(name).announcedRoles.remove(speech.role);
            }
        }

        private Shown stateOf(String program) {
            return stateByProgram.computeIfAbsent(
                    program, _ -> new Shown(new HashSet<>(), new HashSet<>()));
        }

        @Override
        public boolean hasRole(String role, String program) {
            var rule = rules.get(role);
            var shown = stateByProgram.get(program);
            return shown != null
                    && rule.listensOn().map(shown.openPorts::contains).orElse(true)
                    && (rule.printed().isEmpty() || shown.announcedRoles.contains(role));
        }
    }
}
