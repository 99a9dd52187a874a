package io.faultline.scenario.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.SocketObserved.AliasMoved;
import io.faultline.scenario.InlineRuns;
import io.faultline.scenario.InstalledPrograms;
import io.faultline.scenario.RealLinux;
import io.faultline.scenario.Run;
import io.faultline.scenario.ServerScenarios;
import io.faultline.scenario.Sketch;
import io.faultline.scenario.Source;
import io.faultline.scenario.service.ServiceKind;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;

/// Native resolvers, declared clients and a stub of an outside API work with aliases.
@Tag("slow")
@Tag("servers")
class ProductionNamesTest {

    private static final Path SOURCES =
            Path.of("src/test/resources/resolvers/native").toAbsolutePath();

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    glibc  | gcc      | gcc -o $1/lookup $0/lookup.c                       | ./lookup
                    musl   | musl-gcc | musl-gcc -static -o $1/lookup $0/lookup.c         | ./lookup
                    Go     | go       | CGO_ENABLED=0 go build -o $1/lookup $0/lookup.go  | ./lookup
                    c-ares | node     | cp $0/lookup.js $1                                | node, lookup.js
                    """)
    void aNativeProgramUsesAliasesAndForwardedPorts(
            String resolver, String tool, String build, String command, @TempDir Path directory)
            throws IOException {
        ServerScenarios.assumeSupervisorAvailable();
        InstalledPrograms.assumeInstalled(tool);
        RealLinux.execute("sh", "-c", build, SOURCES.toString(), directory.toString());

        var run =
                Run.of(
                        InlineRuns.scenario(
                                """
                                programs:
                                  app: { command: [%s, my_db, db.example], directory: "%s", forward: { 5432: db.example }, starts: 1s }
                                  db:
                                    main: "%s"
                                    replicas: 2
                                    arguments: [db2 0 promoted]
                                    aliases: [my_db, { name: db.example, role: primary }]
                                roles: { primary: { printed: promoted } }
                                phases: { chaos: 3s }
                                """,
                                command,
                                directory,
                                AliasesTest.Server.class.getName().replace("$", "$$")),
                        "",
                        "");

        assertThat(ServerScenarios.printedLines(run, "app"))
                .as(resolver)
                .containsExactlyInAnyOrder(
                        "my_db 10.0.0.2",
                        "my_db 10.0.0.3",
                        "db.example 10.0.0.3",
                        "peer 127.0.0.1");
    }

    @Test
    void aDeclaredClientFollowsTheNameOfThePrimaryThroughAFailover() {
        ServerScenarios.assumeServerAvailable(ServiceKind.POSTGRES);
        InstalledPrograms.assumeInstalled("psql");

        var run =
                Run.of(
                        InlineRuns.scenario(
                                """
                                programs:
                                  db: { service: postgres, replicas: 2, aliases: [{ name: db.example, role: primary }] }
                                  schema: { command: [psql, -Ushop, -hdb.example, -c, "create table orders (id text)"], directory: "%1$s" }
                                  operator: { starts: 3s, command: [psql, -Upostgres, -hdb2, -c, "select pg_promote()"], directory: "%1$s" }
                                clients:
                                  client:
                                    sql: { hosts: [db.example], database: shop }
                                    write: { query: "insert into orders values ('$id')" }
                                    list: { query: select id from orders }
                                phases: { chaos: 45s, quiet: 2s, verify: 2s }
                                faults: [{ at: 2s, for: 40s, crash: { nodes: { role: primary } } }]
                                # Nothing demotes the former primary.
                                expect: { always: [exactly-once], tolerates: [unrecovered] }
                                """,
                                SOURCES),
                        "",
                        "");

        run.mustHold();
        assertThat(run.result().trace().all(AliasMoved.class).map(it -> it.node().name()))
                .containsExactly("db2");
    }

    @Test
    void wireMockShowsThatARetryChargesTwiceUnlessItHasAnIdempotencyKey() {
        var charges =
                Sketch.of(
                        Source.of(Path.of("../docs/examples/applications/wiremock/charges.yaml")));

        assertThat(charges.run().summary())
                .startsWith("VIOLATED (SAFETY, LIVENESS)  charges: never assertion-failed")
                .contains("was charged twice");
        charges.with("fixed", "true").run().mustHold();
    }
}
