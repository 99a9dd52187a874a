package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The one run of a real server in the default build.
class RealPostgresTest {
    @Test
    void postgresAcceptsAnyUserAndRecoversItsCommitsAfterAPowerFailure() {
        var run =
                ServerScenarios.of("postgres")
                        .with(
                                "programs.client.arguments",
                                "[5, 'jdbc:postgresql://db/shop?socketTimeout=1']")
                        .fault("{ at: 0s, for: 500ms, crash: { nodes: [db] } }")
                        .run()
                        .mustHold();

        assertThat(ServerScenarios.printedLines(run, "db"))
                .anyMatch(line -> line.contains("automatic recovery in progress"));
        assertThat(run.summary())
                .containsPattern("server: db is PostgreSQL [\\d.]+ \\(SHA-256 \\p{XDigit}{64}\\)");
    }
}
