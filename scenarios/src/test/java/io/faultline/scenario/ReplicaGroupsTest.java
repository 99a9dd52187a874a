package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class ReplicaGroupsTest {
    private static List<List<String>> groups(String first, String second) {
        var text =
                """
                apiVersion: faultline/v2
                name: replicas
                programs:
                  a: { command: [%s] }
                  b: { command: [%s] }
                phases: { chaos: 1s }
                """
                        .formatted(first.replace(" ", ", "), second.replace(" ", ", "));
        var scenario =
                new ScenarioParser().read(new Source("replicas.yaml", text), Map.of()).scenario();
        return ReplicaGroups.of(scenario.programs().orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "./shard 1, ./shard 2",
        "envoy a.yaml, envoy b.yaml",
        "python3.11 -u server.py 1, python3.11 -u server.py 2",
        "java -cp lib Server 1, java -cp lib Server 2",
        "python3 -I server.py 1, python3 -I server.py 2",
        "python3 -m uvicorn --port 81 web:app, python3 -m uvicorn --port 82 web:app",
        "env ID=1 node server.js, env ID=2 node server.js"
    })
    void commandsThatDifferOnlyInTheirArgumentsAreReplicas(String first, String second) {
        assertThat(groups(first, second)).containsExactly(List.of("a", "b"));
    }

    @ParameterizedTest
    @CsvSource({
        "./web, ./worker",
        "python3 web.py, python3 worker.py",
        "npm run web, npm run worker",
        "java -cp lib Web, java -cp lib Worker",
        "java --enable-native-access app Web, java --enable-native-access app Worker",
        "java -jar web.jar, java -jar worker.jar",
        "node -r dotenv/config web.js, node -r dotenv/config worker.js",
        "gunicorn -w 2 web:app, gunicorn -w 2 admin:app",
        "ruby -I lib web.rb, ruby -I lib worker.rb",
        "dotnet Web.dll, dotnet Worker.dll",
        "uv run python web.py, uv run python worker.py"
    })
    void commandsThatRunDifferentCodeAreNotReplicas(String first, String second) {
        assertThat(groups(first, second)).isEmpty();
    }
}
