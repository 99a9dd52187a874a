package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.fault.Roles;
import io.faultline.model.history.DiskLoss;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.impact.ImpactTable;
import io.faultline.report.invariant.history.Anomaly;
import io.faultline.report.invariant.history.ClientCall;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Verdict;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// A finished simulation run of real programs, as the reports see it: its trace, hosts, injected
/// faults, client calls, disk losses and thread dumps. It is the input of this package's analyses.
public final class ProgramRun {

    private final Trace trace;
    private final SimTime endTime;
    private final RunTimeline timeline;
    private final List<LastingOutage> lastingOutages;
    private final List<RolePeriod> rolePeriods;
    private final List<DiskLoss> diskLosses;
    private final HangDumps hangDumps;
    private final List<InjectedFault> faults;
    private final ClientHistory clientHistory;
    private final PassingRuns passingRuns;
    private BeliefHistory beliefs;
    private SortedSet<String> hosts;

    public ProgramRun(
            Trace trace,
            ClientHistory clientHistory,
            SimTime endTime,
            RunTimeline timeline,
            List<LastingOutage> lastingOutages,
            Optional<Roles> roles,
            List<DiskLoss> diskLosses,
            HangDumps hangDumps,
            PassingRuns passingRuns) {
        this.passingRuns = passingRuns;
        this.trace = trace;
        this.clientHistory = clientHistory;
        this.endTime = endTime;
        this.timeline = timeline;
        this.lastingOutages = lastingOutages;

        this.diskLosses = List.copyOf(diskLosses);
        this.hangDumps = hangDumps;
        faults = timeline.injections().stream().map(it -> new InjectedFault(it, timeline)).toList();
        rolePeriods =
                roles.map(defined -> RolePeriod.in(trace, endTime, defined))
                        .orElseGet(() -> RolePeriod.ofEntities(trace, endTime));
    }

    /// The evidence for the violations of a verdict, the earliest first.
    public List<Evidence> evidence(Verdict verdict) {
        return EvidenceSearch.in(this, verdict);
    }

    /// The requests and transactions behind the earliest anomaly, formatted for a terminal; empty
    /// if there are none.
    ///
    /// @param limit the maximum number of them
    public List<String> anomalyRequestLines(Verdict verdict, int limit) {
        return verdict.judgements().stream()
                .filter(it -> it.answer() == Answer.VIOLATED)
                .flatMap(it -> it.anomaly().stream())
                .min(Comparator.comparingInt(Anomaly::entry))
                .flatMap(it -> WriteTrail.of(it, this))
                .map(it ->
                        EvidenceText.formatSection(
                                "  " + WriteTrail.TITLE, it, SimTime.ZERO, limit))
                .orElse(List.of());
    }

    /// Tabulates the impact of each fault on the clients; empty without faults or calls.
    public Optional<ImpactTable> impactTable() {
        return ClientImpact.of(this).map(ClientImpact::buildTable);
    }

    /// What the faults cost the clients, in a few words; empty if every call succeeded.
    public Optional<String> cost() {
        return ClientImpact.of(this).flatMap(ClientImpact::cost);
    }

    /// Summarizes the log for a search.
    public LogProfile logProfile(Verdict verdict) {
        return LogProfile.of(this, verdict);
    }

    /// Programs have none.
    public BeliefHistory beliefs() {
        if (beliefs == null) {
            beliefs = new BeliefHistory(trace, timeline);
        }
        return beliefs;
    }

    PassingRuns passingRuns() {
        return passingRuns;
    }

    Trace trace() {
        return trace;
    }

    SimTime endTime() {
        return endTime;
    }

    List<LastingOutage> lastingOutages() {
        return lastingOutages;
    }

    /// Whether a host of this name has started.
    public boolean hasHost(String name) {
        return timeline.hosts().contains(name);
    }

    RunTimeline timeline() {
        return timeline;
    }

    List<TimedCall> timedCalls() {
        return clientHistory.timedCalls(endTime.nanos());
    }

    List<RolePeriod> rolePeriods() {
        return rolePeriods;
    }

    List<DiskLoss> diskLosses() {
        return diskLosses;
    }

    HangDumps hangDumps() {
        return hangDumps;
    }

    SortedSet<String> hosts() {
        if (hosts == null) {
            hosts = Collections.unmodifiableSortedSet(new TreeSet<>(timeline.hosts()));
        }
        return hosts;
    }

    List<InjectedFault> faults() {
        return faults;
    }

    ClientHistory clientHistory() {
        return clientHistory;
    }

    List<ClientCall> calls() {
        return clientHistory.calls();
    }

    SimTime timeOfEntry(int entry) {
        return trace.get(entry).time();
    }

    /// When a call ended; the end of the run if it was still pending.
    SimTime endTime(ClientCall call) {
        return call.endIndex().map(this::timeOfEntry).orElse(endTime);
    }
}
