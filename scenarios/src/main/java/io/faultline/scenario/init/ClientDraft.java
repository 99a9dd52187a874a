package io.faultline.scenario.init;

import io.faultline.driver.IdFormat;
import io.faultline.scenario.service.ServiceKind;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A candidate test client for the scenario that `init` generates: the program to call, a
/// write-and-list workload, and a way to log in. [DraftRun] tests whether a candidate works.
record ClientDraft(ProgramDraft program, WorkloadDraft workload, int loginIndex) {

    /// The name of the client in the scenario, and of the account that it registers.
    static final String NAME = "client";

    private static final int MAX_WORKLOADS = 6;

    /// The clients that may work, the most promising first.
    static List<ClientDraft> of(List<ProgramDraft> programs) {
        return programs.stream()
                .filter(it -> it.port.isPresent())
                .flatMap(program ->
                        WorkloadDraft.of(
                                        program.api,
                                        program.services.database().isPresent(),
                                        program.services.topics())
                                .stream()
                                .map(it -> new ClientDraft(program, it, 0)))
                .sorted(Comparator.comparing(it -> it.workload.source()))
                .limit(MAX_WORKLOADS)
                .flatMap(first ->
                        IntStream.range(0, LoginDraft.of(first.program.api, NAME).size())
                                .mapToObj(login ->
                                        new ClientDraft(first.program, first.workload, login)))
                .toList();
    }

    LoginDraft login(String user) {
        return LoginDraft.of(program.api, user).get(loginIndex);
    }

    /// @param name the name of the client, and of the account that it registers
    Map<String, Object> settings(String name) {
        var login = login(name);
        var http = new LinkedHashMap<String, Object>();
        http.put("hosts", List.of(program.name));
        http.put("port", program.port.orElseThrow());
        if (program.usesTls()) {
            http.put("tls", true);
        }
        http.put("timeout", "2s");
        http.put("retries", workload.request().isIdempotent() ? 2 : 0);
        http.put(
                "headers",
                login.steps().isEmpty() ? program.basicAuthentication() : login.headers());
        http.values().removeIf(Map.of()::equals);
        var settings = new LinkedHashMap<String, Object>();
        settings.put("http", http);
        if (workload.source() == WorkloadDraft.Source.TABLE) {
            var database = program.services.database().orElseThrow();
            settings.put(
                    "sql",
                    ProjectScenario.map(
                            "hosts",
                            List.of(database.host()),
                            "database",
                            ProgramDraft.escaped(database.name())));
        } else if (workload.source() == WorkloadDraft.Source.TOPIC) {
            settings.put(
                    "kafka",
                    Map.of("hosts", List.of(program.services.hosts.get(ServiceKind.KAFKA))));
        }
        if (workload.id() != IdFormat.TEXT) {
            settings.put("id", workload.id());
        }
        if (!login.steps().isEmpty()) {
            settings.put("setup", login.steps());
        }
        settings.put("write", workload.write());
        settings.put("list", workload.list());
        return settings;
    }

    /// Describes the client's requests for the user, one line each.
    List<String> findings() {
        var login =
                login(NAME).routes().stream()
                        .map(HttpRoute::toString)
                        .collect(Collectors.joining(" and "));
        return Stream.concat(
                        Stream.of(login).filter(it -> !it.isEmpty()).map("login with "::concat),
                        Stream.of(
                                "writes with %s, and reads %s"
                                        .formatted(
                                                workload.request().route(),
                                                workload.description())))
                .map((NAME + ": ")::concat)
                .toList();
    }
}
