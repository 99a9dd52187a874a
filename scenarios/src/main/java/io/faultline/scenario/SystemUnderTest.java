package io.faultline.scenario;

import io.faultline.scenario.client.LoadProfile;
import io.faultline.scenario.program.ProgramCode;
import io.faultline.scenario.service.ServiceKind;

import java.util.List;
import java.util.Optional;

/// What a scenario tests: a [Model], [Adapters], [Entities] or unmodified [Programs]. Code that
/// treats them differently asks a method here, or switches over all four without a default.
public sealed interface SystemUnderTest
        permits SystemUnderTest.Model, SystemUnderTest.Adapters, Entities, Programs {

    /// The built-in model and custom actors, which run in the calling JVM.
    record Model() implements SystemUnderTest {}

    /// A model with actors that run a library's threads, which need a worker JVM.
    record Adapters() implements SystemUnderTest {}

    /// Whether Faultline knows the system only by its output and its clients' calls. Failures are
    /// then grouped and explained by logs, and the scenario's hosts, phases and expectations are
    /// facts that shrinking must keep.
    default boolean isBlackBox() {
        return switch (this) {
            case Model _, Adapters _, Entities _ -> false;
            case Programs _ -> true;
        };
    }

    /// Whether the system is the user's code on named hosts, which is judged by the timeline of
    /// these hosts and the calls of its clients.
    default boolean hasHosts() {
        return switch (this) {
            case Model _, Adapters _ -> false;
            case Entities _, Programs _ -> true;
        };
    }

    /// The sets of two or more hosts that run the same code.
    default List<List<String>> replicaGroups() {
        return List.of();
    }

    /// The names of the hosts that run programs or entities.
    default List<String> hosts() {
        return List.of();
    }

    /// The hosts that a client can reach under a name: those of an alias, or else that host.
    default List<String> resolveHosts(String name) {
        return List.of(name);
    }

    /// Where the code of each program comes from. A result holds only for one build of this code.
    default List<ProgramCode> code() {
        return List.of();
    }

    /// The backing service that a program, a host or the first host of an alias runs, if it runs
    /// one.
    default Optional<ServiceKind> serviceKind(String name) {
        return Optional.empty();
    }

    /// Whether a host runs a program that is started again after it fails.
    default boolean restartsProgramOn(String host) {
        return false;
    }

    /// Whether a host runs a program that is started again after it exits with this code.
    default boolean restartsProgramOn(String host, int exitCode) {
        return false;
    }

    /// The load that a seed generates; empty without `varyLoad`.
    default Optional<LoadProfile> loadProfile(Phases phases, long seed) {
        return Optional.empty();
    }
}
