package io.faultline.report.diagnosis;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// The outcome of one diagnosis of a run of programs.
///
/// @param scope where it was looked for
record ProgramDiagnosis(List<Finding> findings, DiagnosisScope scope) {

    static ProgramDiagnosis unchecked(String why) {
        return new ProgramDiagnosis(List.of(), DiagnosisScope.unchecked(why));
    }

    /// The diagnoses that apply to programs, by name.
    static SequencedMap<String, ProgramDiagnosis> diagnoseAll(ProgramHistory run) {
        var all = new LinkedHashMap<String, ProgramDiagnosis>();
        all.put(new QuorumLoss().name(), new ReplicaQuorum(run).diagnose());
        all.put(new Cascade().name(), new FailureChain(run).diagnose());
        all.put(RecoveryLivelock.NAME, new FutileRecovery(run).diagnose());
        all.put(new Metastable().name(), new GoodputCollapse(run).diagnose());
        return all;
    }
}
