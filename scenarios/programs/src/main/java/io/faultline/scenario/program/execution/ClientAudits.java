package io.faultline.scenario.program.execution;

import io.faultline.driver.SetAudit;
import io.faultline.model.Kind;
import io.faultline.model.fault.Audit;
import io.faultline.model.history.RequestLog;
import io.faultline.model.runtime.ClientPrograms;
import io.faultline.report.invariant.history.HistoryCheck;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.DeclaredClient;
import io.faultline.scenario.definition.NeededEvents;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Passes the audits between episodes to the declared clients that have a list. The other workloads
/// read during the load. Client programs and checks have their own audit.
final class ClientAudits {

    private final List<SetAudit.Damage> forbidden = new ArrayList<>();
    private final Map<String, Path> directories = new LinkedHashMap<>();
    private final ClientPrograms programs;
    private int requests;

    ClientAudits(Scenario scenario, ClientPrograms programs) {
        this.programs = programs;
        if (new NeededEvents(scenario).hasEpisodes()) {
            if (checksAny(
                    scenario,
                    HistoryCheck.EXACTLY_ONCE,
                    HistoryCheck.AT_LEAST_ONCE,
                    HistoryCheck.NO_ACKNOWLEDGED_WRITE_LOST,
                    HistoryCheck.LINEARIZABLE)) {
                forbidden.add(SetAudit.Damage.LOSS);
            }
            if (checksAny(scenario, HistoryCheck.EXACTLY_ONCE, HistoryCheck.AT_MOST_ONCE)) {
                forbidden.add(SetAudit.Damage.DUPLICATE);
            }
            if (checksAny(scenario, HistoryCheck.CONVERGENCE)) {
                forbidden.add(SetAudit.Damage.DIVERGENCE);
            }
        }
    }

    private static boolean checksAny(Scenario scenario, HistoryCheck... checks) {
        return Stream.of(checks).map(Kind::name).anyMatch(scenario.expect().always()::contains);
    }

    /// @return what the client must look for; empty if it takes no part
    List<SetAudit.Damage> enrol(String name, DeclaredClient client, Path directory) {
        if (forbidden.isEmpty() || client.list().isEmpty()) {
            return List.of();
        }
        directories.put(name, directory);
        SetAudit.request(directory, requests);
        return List.copyOf(forbidden);
    }

    Audit answeredIn(RequestLog log) {
        return new Audit() {
            @Override
            public void request(long settledNanos) {
                programs.request(settledNanos);
                requests++;
                directories.values().forEach(it -> SetAudit.request(it, requests));
            }

            @Override
            public OptionalLong roundNanos() {
                return programs.roundNanos();
            }

            @Override
            public boolean findsMissingWrites() {
                return !directories.isEmpty() && forbidden.contains(SetAudit.Damage.LOSS);
            }

            @Override
            public boolean hasPassed() {
                return programs.hasPassed()
                        && directories.keySet().stream()
                                .allMatch(it -> log.lastPassedAudit(it) == requests);
            }
        };
    }
}
