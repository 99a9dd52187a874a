package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;

class TermDefinitionsTest {

    private static final TermDefinitions DEFINITIONS =
            new TermDefinitions(
                    Map.of(
                            "all-healthy", "all partitions are healthy",
                            "no-write-lost", "no write is lost"));

    @ParameterizedTest
    @CsvSource({
        "quorum-lost, The shards considered healthy",
        "partition-failed, A shard was declared failed",
        "all-healthy, All partitions are healthy",
        "quorum-loss{permanent}, ",
        "recovery.latency p99<10s, Time from FAILED to HEALTHY",
        "no-write-lost, No write is lost",
    })
    void builtInCheckNamesHaveADefinition(String name, String beginning) {
        assertThat(DEFINITIONS.definitionOf(name))
                .hasValueSatisfying(text ->
                        assertThat(text)
                                .startsWith(beginning == null ? "" : beginning)
                                .endsWith("."));
    }

    @ParameterizedTest
    @CsvSource({"faults took effect", "my.metric p99<1s", "''"})
    void unknownNamesHaveNoDefinition(String name) {
        assertThat(DEFINITIONS.definitionOf(name)).isEmpty();
    }
}
