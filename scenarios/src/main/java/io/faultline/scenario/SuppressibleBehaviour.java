package io.faultline.scenario;

import io.faultline.model.Protocol;
import io.faultline.model.RecordCopier;
import io.faultline.model.leadership.Fixed;
import io.faultline.model.workload.Workload;

import java.util.Optional;

/// An automatic reaction of the simulated system to failures (elections, self-stops or client
/// retries) that can be switched off in a scenario, to see how a run behaves without it.
public enum SuppressibleBehaviour {
    /// Members elect their leader. Without elections, the fixed coordinator leads.
    ELECTIONS {
        @Override
        Scenario leftOutOf(Scenario scenario) {
            return of(scenario, RecordCopier.in(scenario.protocol(), "leadership", new Fixed()));
        }
    },
    /// Members stop themselves.
    SELF_STOPS {
        @Override
        Scenario leftOutOf(Scenario scenario) {
            return of(scenario, RecordCopier.in(scenario.protocol(), "members", Optional.empty()));
        }
    },
    /// Clients retry and hedge requests.
    REPETITIONS {
        @Override
        Scenario leftOutOf(Scenario scenario) {
            return RecordCopier.in(
                    scenario,
                    "workload",
                    scenario.workload().map(SuppressibleBehaviour::withoutRepetitions));
        }
    };

    /// Returns the scenario with this behaviour disabled.
    abstract Scenario leftOutOf(Scenario scenario);

    private static Scenario of(Scenario scenario, Protocol protocol) {
        return RecordCopier.in(scenario, "protocol", protocol);
    }

    private static Workload withoutRepetitions(Workload workload) {
        return RecordCopier.in(
                workload,
                "clients",
                workload.clients()
                        .map(clients ->
                                RecordCopier.in(
                                        clients,
                                        "retries",
                                        0,
                                        "backoff",
                                        Optional.empty(),
                                        "budget",
                                        Optional.empty(),
                                        "hedge",
                                        Optional.empty())));
    }
}
