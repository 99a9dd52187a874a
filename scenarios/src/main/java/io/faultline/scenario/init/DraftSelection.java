package io.faultline.scenario.init;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.SettingLocations;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.YamlReader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Selects a working scenario for `init` by testing the candidates in short trial runs
/// ([DraftRun]), and holds the result.
///
/// The most promising client is tried first, with one replica. If it fails, all others are tried in
/// one run, and each client that becomes ready is confirmed alone. A second replica is added if the
/// result also works with it.
public final class DraftSelection {

    private static final int MAX_CONFIRMATIONS = 3;
    private static final int MAX_CLIENTS = 12;

    private final ProjectScenario scenario;
    private final Consumer<String> progress;
    private final List<String> warnings;
    private ProjectScenario.Choice choice;
    private DraftRun trial;

    /// Runs the trials.
    ///
    /// @param progress receives a progress message before each trial
    public DraftSelection(ProjectScenario scenario, Consumer<String> progress) {
        this.scenario = scenario;
        this.progress = progress;
        this.warnings = new ArrayList<>(scenario.warnings());
        var clients = scenario.clients().stream().limit(MAX_CLIENTS).toList();
        progress.accept("trying the draft without faults");
        choose(clients.stream().findFirst());
        if (trial.failure().filter(it -> !it.isStart()).isPresent() && clients.size() > 1) {
            tryOthers(clients.subList(1, clients.size()));
        }
        if (scenario.canBeReplicated() && trial.failure().isEmpty()) {
            progress.accept("trying it with two replicas");
            DraftRun.of(scenario, choice.client().stream().toList(), true, progress)
                    .failure()
                    .ifPresentOrElse(
                            failure ->
                                    warnings.add(
                                            "the scenario has one replica, because two fail without"
                                                    + " any fault, which may be a defect: "
                                                    + failure.cause()),
                            () -> choice = new ProjectScenario.Choice(choice.client(), true));
        }
    }

    private void choose(Optional<ClientDraft> client) {
        choice = new ProjectScenario.Choice(client, false);
        trial = DraftRun.of(scenario, client.stream().toList(), false, progress);
    }

    private void tryOthers(List<ClientDraft> others) {
        progress.accept("trying other requests");
        var ready =
                others.size() == 1
                        ? others
                        : DraftRun.of(scenario, others, false, progress).ready();
        var first = choice;
        var firstTrial = trial;
        for (var client : ready.stream().limit(MAX_CONFIRMATIONS).toList()) {
            choose(Optional.of(client));
            if (trial.failure().isEmpty()) {
                return;
            }
        }
        choice = first;
        trial = firstTrial;
        if (trial.failure().filter(it -> it.setting().endsWith("setup")).isPresent()) {
            // A registration does not give access, so the user has to name an account.
            others.stream()
                    .filter(it -> it.login(ClientDraft.NAME).needsAccount())
                    .findFirst()
                    .ifPresent(it -> choice = new ProjectScenario.Choice(Optional.of(it), false));
        }
    }

    /// The scenario file.
    public String text() {
        return scenario.text(choice);
    }

    public String name() {
        return scenario.name();
    }

    /// What was found in the project, one line each.
    public List<String> findings() {
        return scenario.findings(choice);
    }

    /// What limits the meaning of a search, one line each.
    public List<String> warnings() {
        return warnings;
    }

    /// The addresses that the programs never reached in the deciding trial, one line each.
    public List<String> unreached() {
        return trial.unreached();
    }

    /// What the user has to complete, one line each.
    public List<String> gaps() {
        return scenario.gaps(choice);
    }

    /// Whether the scenario checks data.
    public boolean hasClient() {
        return choice.client().isPresent();
    }

    /// Why the scenario does not work yet, with the line to edit.
    ///
    /// @param file the name of the scenario file
    public Optional<String> failure(String file) {
        var places =
                SettingLocations.of(
                        (Mapping) YamlReader.read(file, text(), new Problems()).orElseThrow());
        return trial.failure()
                .map(it ->
                        ""
                                + places.near(it.setting())
                                        .problem(Quantity.inMilliseconds(it.cause())));
    }

    /// Writes the logs of the deciding trial below a directory.
    public Path writeLogs(Path directory) throws IOException {
        return trial.writeLogs(directory);
    }
}
