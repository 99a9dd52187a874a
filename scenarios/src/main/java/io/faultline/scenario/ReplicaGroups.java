package io.faultline.scenario;

import io.faultline.scenario.format.Literal;
import io.faultline.scenario.program.ImageSettings;
import io.faultline.scenario.program.ProgramSettings;
import io.faultline.scenario.service.ServiceKind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;

/// Finds the hosts that are replicas of each other: those of one program, and those of programs
/// that run the same service, main class or command with other arguments.
public final class ReplicaGroups {

    private ReplicaGroups() {}

    /// The groups of two or more hosts, in the order of the scenario.
    public static List<List<String>> of(Programs programs) {
        var groups = new LinkedHashMap<List<?>, List<String>>();
        programs.programs()
                .forEach((name, own) -> {
                    var key =
                            own.replicas().orElse(1) > 1
                                    ? List.of(name)
                                    : codeIdentity(programs.resolvedSettings(name), name);
                    groups.computeIfAbsent(key, _ -> new ArrayList<>())
                            .addAll(programs.expandName(name));
                });
        return groups.values().stream().filter(it -> it.size() > 1).map(List::copyOf).toList();
    }

    /// Maps a host to the name of its program. Programs that run the same code with the same
    /// settings, apart from their files, have one name, such as `zk1/zk2`. Any other host keeps its
    /// name.
    public static UnaryOperator<String> serviceNames(Programs programs) {
        var groups = new LinkedHashMap<List<?>, List<String>>();
        for (var name : programs.programs().keySet()) {
            var it = programs.resolvedSettings(name);
            var identity =
                    List.of(
                            codeIdentity(it, name),
                            it.command(),
                            it.arguments(),
                            it.environment(),
                            it.properties(),
                            it.classPath(),
                            it.directory(),
                            it.workingDir(),
                            it.volumes());
            groups.computeIfAbsent(identity, _ -> new ArrayList<>()).add(name);
        }
        var names = new HashMap<String, String>(); // looked up, never iterated
        for (var group : groups.values()) {
            var name = String.join("/", group);
            group.forEach(
                    program -> programs.expandName(program).forEach(it -> names.put(it, name)));
        }
        return host -> names.getOrDefault(host, host);
    }

    /// Two services without replicas are separate installations.
    private static List<?> codeIdentity(ProgramSettings settings, String name) {
        if (settings.service().isPresent()
                || settings.image()
                        .flatMap(ImageSettings::impliedServiceKind)
                        .filter(it -> it != ServiceKind.ETCD)
                        .isPresent()) {
            return List.of(name);
        }
        var words = settings.command().orElse(List.of()).stream().map(Literal::text).toList();
        if (settings.image()
                .isPresent()) { // A web server and its worker often differ only in their arguments.
            return List.of(
                    settings.image().get().name(),
                    settings.entrypoint(),
                    settings.image().get().impliedServiceKind().isPresent() ? List.of() : words);
        }
        return List.of(
                settings.main(),
                settings.project(),
                words.stream().findFirst(),
                Launchers.codeOf(words));
    }
}
