package io.faultline.report.metric;

import io.faultline.model.Definition;
import io.faultline.model.Kind;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.history.AttemptSeries;
import io.faultline.model.history.Operation;
import io.faultline.model.monitor.AlertRule;
import io.faultline.model.monitor.HealthLevel;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.MemberObserved.Brake;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.observation.MigrationObserved.AbortCause;
import io.faultline.model.observation.Observed.DropCause;
import io.faultline.model.observation.Observed.EscalationCause;
import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.RequestObserved.FailureCause;
import io.faultline.model.recovery.RecoveryPhase;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// By what the finds of a metric can be told apart. Which tags it has, a metric says itself.
public enum Tag {
    @Definition(
            "the phase of the run in which the value was measured; a duration belongs to the phase"
                + " in which it ends. A program's call belongs to the phase in which it begins, and"
                + " `success.gap` and `role.vacancy` are cut at the phase's boundaries. An"
                + " unanswered request of a model counts in each phase that it has waited in")
    DURING(List.of("warmup", "chaos", "quiet", "verify")),
    @Definition("the shard concerned")
    PARTITION,
    @Definition("the node of the shard concerned, or the member or program concerned")
    NODE,
    @Definition("the region of that node")
    REGION,
    @Definition("the zone of that node")
    ZONE,
    @Definition("the rack of that node")
    RACK,
    @Definition(
            "the kind of fault that made the shard unavailable when it was suspected or declared"
                    + " failed; otherwise the kind of the last fault that did so, or `none`")
    FAULT,
    @Definition("the recovery phase")
    PHASE(
            RecoveryPhase.DETECTING,
            RecoveryPhase.REDISTRIBUTING,
            RecoveryPhase.REBALANCING,
            RecoveryPhase.VALIDATING),
    @Definition("whether the attempt succeeded")
    OUTCOME(List.of("succeeded", "failed")),
    @Definition("why a shard was suspected")
    SUSPICION(
            "reason",
            StatusReason.BARRIER_TIMEOUT,
            StatusReason.SYNC_FAILURE,
            StatusReason.HEARTBEAT_MISS,
            StatusReason.SAID_GOODBYE),
    @Definition("why a shard was declared failed")
    FAILURE(
            "reason",
            StatusReason.BARRIER_TIMEOUT,
            StatusReason.SYNC_FAILURE,
            StatusReason.HEARTBEAT_MISS,
            StatusReason.SAID_GOODBYE,
            StatusReason.CONFIRMED),
    @Definition("why a failed shard was considered healthy again")
    HEALING("reason", StatusReason.HEARD, StatusReason.RECOVERED, StatusReason.OPERATOR),
    @Definition("why a shard was escalated to an operator")
    ESCALATION("cause", EscalationCause.values()),
    @Definition("the kind of message")
    MESSAGE(MessageKind.ALL.toArray(MessageKind[]::new)),
    @Definition("the node that sent a message, or the program or host that made an attempt")
    FROM,
    @Definition(
            "the node that a message was sent to, or the program or host that an attempt went to")
    TO,
    @Definition(
            "how an attempt of a program ended: with a response, because the caller closed the"
                + " connection, because the connection failed, or not before the end of the run")
    ATTEMPT("outcome", AttemptSeries.Outcome.values()),
    @Definition("why a message was lost")
    LOSS("cause", DropCause.values()),
    @Definition("why a client gave up")
    GIVING_UP("cause", FailureCause.values()),
    @Definition("why a member stopped itself")
    SELF_STOP("cause", SelfStopCause.values()),
    @Definition("the throttle that delayed a recovery")
    BRAKE("cause", Brake.values()),
    @Definition("why a bucket handover was aborted")
    ABORT("cause", AbortCause.values()),
    @Definition("the remedy that a peer applies to a problem with other peers")
    REMEDY(Remedy.values()),
    @Definition("the monitor rule")
    RULE(AlertRule.values()),
    @Definition("the most severe level that a monitor found")
    LEVEL(HealthLevel.DEGRADED, HealthLevel.CRITICAL, HealthLevel.QUORUM_LOST),
    @Definition("the handler whose view is measured")
    HANDLER,
    @Definition("two handlers, ordered by name, as in `East+West`")
    HANDLERS,
    @Definition(
            "the controller whose view and decisions are measured (default: the active controller)")
    BY,
    @Definition("the operation that a program called")
    OPERATION(Operation.values()),
    @Definition(
            "a printed line, or a regular expression between slashes that matches part of a line;"
                    + " must not contain braces")
    LINE,
    @Definition("the method of an entity")
    METHOD,
    @Definition("the role that an entity takes with `become`")
    ROLE,
    @Definition("the name that an entity passes to `measure`")
    NAME;

    /// The value of [#FAULT] of a partition that no fault has taken out yet.
    public static final String NO_FAULT = "none";

    /// The tags of what concerns the run as a whole.
    static final List<Tag> OF_RUN = List.of(DURING);

    /// The tags of what concerns a partition.
    static final List<Tag> OF_PARTITION = and(OF_RUN, PARTITION, NODE, REGION, ZONE, RACK);

    /// The tags of what concerns a partition that a fault may have taken out.
    static final List<Tag> OF_FAULT = and(OF_PARTITION, FAULT);

    /// Those that ask where a partition is, or which fault has taken it out.
    static final List<Tag> OF_WHEREABOUTS = List.of(PARTITION, NODE, REGION, ZONE, RACK, FAULT);

    /// The tags of what concerns a message.
    static final List<Tag> OF_MESSAGE = List.of(DURING, MESSAGE, FROM, TO);

    /// The tags of a program's call.
    public static final List<Tag> OF_CALL = List.of(DURING, NODE, OPERATION);

    private final String label;
    private final List<String> choices;

    Tag() {
        this(List.of());
    }

    Tag(List<String> choices) {
        this.label = Kind.name(this);
        this.choices = choices;
    }

    Tag(Enum<?>... choices) {
        this(Stream.of(choices).map(Kind::name).toList());
    }

    Tag(String label, Enum<?>... choices) {
        this.label = label;
        this.choices = Arrays.stream(choices).map(Kind::name).toList();
    }

    /// The tags that stand between braces, such as `during:chaos`. Regions and controllers are
    /// named by people, so their names may have commas: what follows one is another tag if it has a
    /// colon. A regular expression extends to its closing slash.
    public static List<String> split(String tags) {
        var split = new ArrayList<String>();
        for (var part : tags.split(",", -1)) {
            boolean goesOn =
                    !split.isEmpty()
                            && part.indexOf(':') < 0
                            && split.getLast()
                                    .strip()
                                    .matches("(?s)(region|handlers?|by|line)\\s*:.*");
            if (goesOn || !split.isEmpty() && isOpenExpression(split.getLast().strip())) {
                split.set(split.size() - 1, split.getLast() + "," + part);
            } else {
                split.add(part);
            }
        }
        return split;
    }

    private static boolean isOpenExpression(String tag) {
        return tag.matches("(?s)line\\s*:\\s*/(.*[^/])?");
    }

    static List<Tag> and(List<Tag> some, Tag... more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }

    /// The name in files, such as `phase`. Metrics may mean different things by the same name, but
    /// no metric has two tags of one.
    public String label() {
        return label;
    }

    /// The values that it can have; empty if that depends on the system.
    public List<String> choices() {
        return choices;
    }
}
