package io.faultline.scenario.init;

import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Unbinder;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.YamlWriter;
import io.faultline.scenario.program.ServerFinder;
import io.faultline.scenario.service.ServiceKind;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The scenario that `init` generates, before trials have chosen its client and its replicas.
/// [ProjectScenario] derives one from a Java build, and [SurveyedScenario] from a running system.
public abstract sealed class ScenarioDraft permits ProjectScenario, SurveyedScenario {

    /// The directory beside the scenario that has the files which `init` makes for programs.
    static final String FILES_DIRECTORY = "faultline-files";

    static final String EXISTING_ACCOUNT_HINT =
            "put the name and password of an existing account into the client's setup";

    /// The name of each backing service's host.
    static final Map<ServiceKind, String> HOST_BY_SERVICE =
            Map.of(
                    ServiceKind.POSTGRES,
                    "db",
                    ServiceKind.MARIADB,
                    "mariadb",
                    ServiceKind.MONGODB,
                    "mongodb",
                    ServiceKind.REDIS,
                    "cache",
                    ServiceKind.KAFKA,
                    "events",
                    ServiceKind.ZOOKEEPER,
                    "zk");

    /// Names that a program cannot have, besides those of the backing services.
    static final List<String> RESERVED_NAMES =
            List.of(ClientDraft.NAME, "coordinator", "libraries");

    private static final int MAX_NAME_LENGTH = 40;

    /// The choices that the project does not determine.
    ///
    /// @param isReplicated whether the program runs on two hosts
    record Choice(Optional<ClientDraft> client, boolean isReplicated) {}

    abstract String name();

    /// The real path of the directory of the scenario file.
    abstract Path scenarioDirectory();

    /// The entries of the scenario that describe the system.
    abstract Map<String, Object> systemSettings(boolean isReplicated);

    abstract SystemAccess access();

    abstract List<Stack.Database> sqlDatabases();

    /// What is broken in the system even if a trial has passed, one line each.
    List<String> defects(DraftRun trial) {
        return List.of();
    }

    /// The settings of a service, with the version that the trial runs, so that every machine tests
    /// the same.
    static Map<String, Object> serviceSettings(ServiceKind kind, Optional<String> initScript) {
        var server = mapOf();
        ServerFinder.defaultVersion(kind).ifPresent(it -> server.put("version", it));
        initScript.ifPresent(it -> server.put("init", it));
        return server.isEmpty() ? mapOf("service", kind) : mapOf("service", kind, "server", server);
    }

    /// The part of the scenario before its clients.
    final String systemYaml(Choice choice) {
        var head = toYaml("apiVersion", Scenario.API_VERSION, "name", name());
        if (choice.client.orElse(null) instanceof TestClient test && test.service().isPresent()) {
            var compose = access().compose().orElseThrow();
            var settings = test.settings(ClientDraft.NAME);
            return head + toYaml(compose.settingsWith(test.service().get(), settings));
        }
        return head + toYaml(systemSettings(choice.isReplicated));
    }

    /// A Compose file may have a service with the usual name.
    final String clientName() {
        return access().hosts().contains(ClientDraft.NAME) ? "test-client" : ClientDraft.NAME;
    }

    /// The clients that may check data, the most promising first.
    abstract List<ClientDraft> candidateClients();

    /// The client to use if none of those works.
    Optional<ClientDraft> fallbackClient() {
        return Optional.empty();
    }

    /// The service in the example that stands for a missing client.
    abstract ClientTarget exampleTarget();

    abstract boolean canBeReplicated();

    /// The scenario's `clients.readyWithin`, if the default is too short.
    abstract Optional<Duration> clientReadyTimeout();

    /// How long a trial waits for its clients.
    Duration trialReadyTimeout() {
        return clientReadyTimeout().orElse(Duration.ofSeconds(12));
    }

    /// What was found in the project, one line each.
    abstract List<String> findings(Choice choice);

    /// What limits the meaning of a search, one line each.
    abstract List<String> warnings(Choice choice);

    /// What the user has to complete, one line each.
    abstract List<String> todoItems(Choice choice);

    /// The scenario file. Without a client, it has an example of one as a comment.
    final String scenarioText(Choice choice, List<TestSelection.Proposal> proposals) {
        var clients =
                choice.client
                        .map(it -> it.clientsSection(clientName()))
                        .orElseGet(() -> mapOf(clientName(), exampleClient()));
        clientReadyTimeout()
                .ifPresent(it -> clients.putIfAbsent("readyWithin", Survey.formatSeconds(it)));
        var checks =
                "clients:\n"
                        + (toYaml(clients) + asComments(proposals)).indent(2)
                        + toYaml(
                                "expect",
                                choice.client
                                        .map(ClientDraft::expectSection)
                                        .orElse(Map.of("always", List.of("exactly-once"))));
        return Stream.concat(
                                todoItems(choice).stream().map("To do: "::concat),
                                warnings(choice).stream().map("Note: "::concat))
                        .map(YamlWriter::comment)
                        .collect(Collectors.joining())
                + systemYaml(choice)
                + (choice.client.isPresent()
                        ? checks
                        : checks.lines().map(YamlWriter::comment).collect(Collectors.joining())
                                + toYaml(
                                        "phases",
                                        mapOf("warmup", "10s", "chaos", "30s", "quiet", "15s")))
                + toYaml("swarm", mapOf("faults", 6));
    }

    /// Each is one line to uncomment, unless it is a service, which `compose` has to include too.
    private static String asComments(List<TestSelection.Proposal> proposals) {
        var lines = new ArrayList<String>();
        for (var proposal : proposals) {
            var test = proposal.client();
            var name = "test-" + (proposals.indexOf(proposal) + 1);
            lines.add(proposal.describe());
            test.clientsSection(name)
                    .forEach((key, value) ->
                            lines.add(key + ": " + YamlWriter.flow(Unbinder.any(value))));
            test.service()
                    .ifPresent(it ->
                            lines.add(
                                    "For that, take %s out of compose.exclude, or add its profile to compose.profiles"
                                            .formatted(it)));
        }
        return lines.stream().map(YamlWriter::comment).collect(Collectors.joining());
    }

    /// Adds an entry to the `programs` of a scenario's settings.
    static void addProgram(Map<String, Object> settings, String name, Map<String, Object> program) {
        var programs =
                new LinkedHashMap<Object, Object>(
                        settings.get("programs") instanceof Map<?, ?> own ? own : Map.of());
        programs.put(name, program);
        settings.put("programs", programs);
    }

    private Map<String, Object> exampleClient() {
        return mapOf(
                "http",
                exampleTarget().httpSettings(0, Map.of()),
                "write",
                mapOf("post", "/PATH", "json", mapOf("key", SampleRequest.ID_PLACEHOLDER)),
                "list",
                mapOf("get", "/PATH", "ids", "$[*].key"));
    }

    /// Converts a text to a valid host name; empty if that is not possible.
    static String toHostname(String text) {
        var name =
                text.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^[^a-z]+|-$", "");
        return name.length() > MAX_NAME_LENGTH ? "" : name;
    }

    static String toYaml(Object... entries) {
        return toYaml(mapOf(entries));
    }

    static String toYaml(Map<String, Object> entries) {
        return YamlWriter.write((Mapping) Unbinder.any(entries));
    }

    /// @param entries keys, each followed by its value
    static Map<String, Object> mapOf(Object... entries) {
        var map = new LinkedHashMap<String, Object>();
        for (int i = 0; i < entries.length; i += 2) {
            map.put((String) entries[i], entries[i + 1]);
        }
        return map;
    }
}
