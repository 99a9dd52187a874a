package io.faultline.scenario.cli;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Binder;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.YamlReader;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How the system of a preset is usually deployed, and what its operators ask. `init --like` writes
/// a scenario from it.
public record Deployment(
        @Setting("the question that the scenario answers") String question,
        @Setting("what a shard stands for") String shard,
        @Setting("the usual number of machines, each with one shard; if left out, any number")
                Optional<Integer> members,
        @Setting(value = "how the data is stored", byDefault = "single") Storage storage,
        @Setting(value = "how many copies there are besides the first", byDefault = "0")
                int replicas,
        @Setting("further settings of the buckets, or of the replication") Optional<String> copies,
        @Setting("how long a replica takes to serve; if left out, there is no failover")
                Optional<String> promote,
        @Setting("further lines of the protocol") List<String> protocol,
        @Setting(value = "a pause that the system tolerates", byDefault = "1s") Duration pause,
        @Setting("how long a machine is down: long enough for the system to react") Duration down,
        @Setting("the longest outage that the default settings allow") Duration slo,
        @Setting("the guarantees that the standbys of the system do not give")
                Optional<String> tolerates,
        @Setting("the longest time without a leader; if left out, the crash hits any machine")
                Optional<Duration> leaderless) {

    private static final String FILE = "/deployments.yaml";

    /// How the data of a shard survives the loss of its machine.
    public enum Storage {
        /// It has no replica, and is started again elsewhere.
        SINGLE,
        /// A replica takes over.
        STANDBYS,
        /// Clients ask several replicas.
        QUORUMS
    }

    /// The deployment of a preset.
    static Deployment of(String preset) {
        try (var in = Deployment.class.getResourceAsStream(FILE)) {
            var problems = new Problems();
            return YamlReader.read(
                            FILE, new String(in.readAllBytes(), StandardCharsets.UTF_8), problems)
                    .flatMap(all -> ((Mapping) all).get(preset))
                    .flatMap(one -> new Binder(problems).bind(Deployment.class, one, preset))
                    .orElseThrow(() -> new IllegalStateException(preset + problems.sorted()));
        } catch (IOException e) {
            throw new UncheckedIOException(FILE + " cannot be read", e);
        }
    }
}
