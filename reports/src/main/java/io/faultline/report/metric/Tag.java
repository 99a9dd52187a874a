package io.faultline.report.metric;

import io.faultline.model.Definition;
import io.faultline.model.Kind;
import io.faultline.model.cluster.StatusReason;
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
            "the part of the run in which something was found; a span of time belongs to the part"
                    + " in which it ends")
    DURING(List.of("warmup", "chaos", "quiet", "verify")),
    @Definition("the partition that it concerns")
    PARTITION,
    @Definition("the node of the partition, or the member, that it concerns")
    NODE,
    @Definition("the region of that node")
    REGION,
    @Definition("the zone of that node")
    ZONE,
    @Definition("the rack of that node")
    RACK,
    @Definition(
            "the kind of the fault that kept the partition out when it was suspected or declared"
                    + " failed; if none did, of the last one that took it out, or `none`")
    FAULT,
    @Definition("the phase of a recovery")
    PHASE(
            RecoveryPhase.DETECTING,
            RecoveryPhase.REDISTRIBUTING,
            RecoveryPhase.REBALANCING,
            RecoveryPhase.VALIDATING),
    @Definition("whether it succeeded")
    OUTCOME(List.of("succeeded", "failed")),
    @Definition("why a partition was suspected")
    SUSPICION(
            "reason",
            StatusReason.BARRIER_TIMEOUT,
            StatusReason.SYNC_FAILURE,
            StatusReason.HEARTBEAT_MISS,
            StatusReason.SAID_GOODBYE),
    @Definition("why a partition was declared failed")
    FAILURE(
            "reason",
            StatusReason.BARRIER_TIMEOUT,
            StatusReason.SYNC_FAILURE,
            StatusReason.HEARTBEAT_MISS,
            StatusReason.SAID_GOODBYE,
            StatusReason.CONFIRMED),
    @Definition("why a failed partition was taken to be healthy again")
    HEALING("reason", StatusReason.HEARD, StatusReason.RECOVERED, StatusReason.OPERATOR),
    @Definition("why a partition was left to an operator")
    ESCALATION("cause", EscalationCause.values()),
    @Definition("the kind of a message")
    MESSAGE(MessageKind.ALL.toArray(MessageKind[]::new)),
    @Definition("the node that sent a message")
    FROM,
    @Definition("the node that a message was sent to")
    TO,
    @Definition("why a message was lost")
    LOSS("cause", DropCause.values()),
    @Definition("why a client gave up")
    GIVING_UP("cause", FailureCause.values()),
    @Definition("why a member stopped itself")
    SELF_STOP("cause", SelfStopCause.values()),
    @Definition("what held a recovery back")
    BRAKE("cause", Brake.values()),
    @Definition("why an owner kept a bucket")
    ABORT("cause", AbortCause.values()),
    @Definition("what a peer does about others in trouble")
    REMEDY(Remedy.values()),
    @Definition("what a monitor looks at")
    RULE(AlertRule.values()),
    @Definition("the worst that a monitor found")
    LEVEL(HealthLevel.DEGRADED, HealthLevel.CRITICAL, HealthLevel.QUORUM_LOST),
    @Definition("the handler who judges")
    HANDLER,
    @Definition("two handlers, as in `East+West`, in the order of their names")
    HANDLERS,
    @Definition(
            "the controller whose beliefs and decisions are measured; the one in charge if left"
                    + " out")
    BY;

    /// The value of [#FAULT] of a partition that no fault has taken out yet.
    public static final String NO_FAULT = "none";

    /// The tags of what concerns the run as a whole.
    static final List<Tag> OF_RUN = List.of(DURING);

    /// The tags of what concerns a partition.
    static final List<Tag> OF_PARTITION = and(OF_RUN, PARTITION, NODE, REGION, ZONE, RACK);

    /// The tags of what concerns a partition that a fault may have taken out.
    static final List<Tag> OF_FAULT = and(OF_PARTITION, FAULT);

    /// The tags of what concerns a message.
    static final List<Tag> OF_MESSAGE = List.of(DURING, MESSAGE, FROM, TO);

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
    /// colon.
    public static List<String> split(String tags) {
        var split = new ArrayList<String>();
        for (var part : tags.split(",", -1)) {
            boolean goesOn =
                    !split.isEmpty()
                            && part.indexOf(':') < 0
                            && split.getLast().strip().matches("(?s)(region|handlers?|by)\\s*:.*");
            if (goesOn) {
                split.set(split.size() - 1, split.getLast() + "," + part);
            } else {
                split.add(part);
            }
        }
        return split;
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
