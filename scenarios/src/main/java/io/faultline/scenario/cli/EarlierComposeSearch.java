package io.faultline.scenario.cli;

import io.faultline.model.RecordCopier;
import io.faultline.model.fault.ProgramFault;
import io.faultline.scenario.Judge;
import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.Programs;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.Swarm;
import io.faultline.scenario.store.CampaignDirectory;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Resumes a search of releases up to 4d6bded, which stored a Compose project only as its programs.
/// They derived other programs and default faults from it, so the stored ones stay.
final class EarlierComposeSearch {
    private EarlierComposeSearch() {}

    /// The requested scenario with the programs and default faults of the search in a directory;
    /// empty for any other search.
    static Optional<ParsedScenario> adapt(Scenario requested, Path directory) {
        return requested
                .compose()
                .flatMap(_ ->
                        read(
                                new CampaignDirectory(directory, CampaignDirectory.Kind.SEARCH)
                                        .planFile()))
                .filter(it ->
                        it.scenario().compose().isEmpty()
                                && it.scenario().system() instanceof Programs
                                && it.scenario().name().equals(requested.name()))
                .map(ParsedScenario::buildPrograms)
                .map(it -> RecordCopier.in(it, "scenario", merge(requested, it.scenario())));
    }

    private static Optional<ParsedScenario> read(Path file) {
        try {
            return Optional.of(
                    new ScenarioParser(Judge.VOCABULARY).read(Source.of(file), Map.of()));
        } catch (ScenarioException _) {
            return Optional.empty(); // The check of the directory reports it.
        }
    }

    private static Scenario merge(Scenario requested, Scenario stored) {
        var swarm =
                requested
                        .swarm()
                        .map(it ->
                                it.kinds().equals(ProgramFault.COMPOSE_SWARM_KINDS)
                                        ? RecordCopier.in(
                                                it,
                                                "kinds",
                                                stored.swarm()
                                                        .filter(old -> old.hasDefaultKinds(stored))
                                                        .map(Swarm::kinds)
                                                        .orElse(List.of()))
                                        : it);
        return RecordCopier.in(
                requested,
                "compose",
                Optional.empty(),
                "programs",
                Optional.of(stored.system()),
                "swarm",
                swarm);
    }
}
