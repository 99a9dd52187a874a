package io.faultline.scenario.cli;

import io.faultline.scenario.format.Durations;

import java.time.Duration;
import java.util.Optional;

/// A first scenario: machines crash, stand still and lose their zone, each for long enough to be
/// noticed.
///
/// @param like the preset with its time-outs; its own if there is none
record FirstScenario(String name, Optional<String> like, int shards, int machines, int zones) {

    /// How long a machine or a zone is down: many times what the detector of the file needs.
    private static final Duration DOWN = Duration.ofMinutes(1);

    FirstScenario {
        if (shards < 1 || machines < 1 || zones < 1) {
            throw new IllegalArgumentException("there is at least one shard, machine and zone");
        }
        if (machines == 1) {
            throw new IllegalArgumentException(
                    "a single machine has no other to take over from it; take at least 2 shards and"
                            + " 2 machines");
        }
        if (machines > shards) {
            throw new IllegalArgumentException(
                    "each machine has a shard, but there are %s machines for %s shards"
                            .formatted(machines, shards));
        }
        if (zones > machines) {
            throw new IllegalArgumentException(
                    "each zone has a machine, but there are %s zones for %s machines"
                            .formatted(zones, machines));
        }
    }

    /// @param command that writes it
    String text(String command) {
        var header =
                """
                # Written by: %s
                # What a name here means: ./faultline help topology.nodes
                apiVersion: faultline/v2
                name: %s
                """
                        .formatted(command, name);
        return header
                + like.map(preset -> new PresetScenario(this, preset, Deployment.of(preset)).text())
                        .orElseGet(this::withoutPreset);
    }

    private String withoutPreset() {
        return """
        about: machines stand still for a moment, and one crashes%s
        topology:
          partitions: %s # shards: what fails and recovers as a whole
          nodes: %s # machines that the shards run on
          zones: %s
          network: { latency: 300us..1ms } # one way between two machines
        protocol:
        %sphases:
          warmup: 30s
          chaos: %s # with the faults below
          quiet: %s # without them: it should recover
        faults:
          - every: 20s # a garbage collection, a slow disk: set it to your longest pause
            for: 1s
            pause: { nodes: { mode: one } }
          - at: %s
            for: %s
            crash: { nodes: { mode: one } } # a random machine; --seed 2 takes another one
        %sexpect:
          eventually: [{ all-healthy: { within: auto } }]
        thresholds: # no shard is moved because its machine stood still for a moment
          "unnecessary.failures{fault:pause}": ["=0"]
        """
                .formatted(
                        zones > 1 ? "; then a zone is lost" : "",
                        shards,
                        machines,
                        zones,
                        timeouts(),
                        Durations.print(DOWN.multipliedBy(zones > 1 ? 5 : 3)),
                        Durations.print(DOWN.multipliedBy(2)),
                        Durations.print(DOWN.dividedBy(2)),
                        Durations.print(DOWN),
                        zones > 1 ? zone() : "");
    }

    private static String timeouts() {
        return """
          detector:
            kind: heartbeat-timeout
            heartbeat: 1s
            suspect: 3s # silence after which a shard is suspected
            failure: 5s # and taken for dead: longer than your longest pause and a heartbeat
        """;
    }

    private static String zone() {
        return """
          - at: %s
            for: %s
            zone-outage: { zones: [z1] }
        """
                .formatted(Durations.print(DOWN.multipliedBy(3)), Durations.print(DOWN));
    }
}
