package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.cluster.Location;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.course.Authority;
import io.faultline.report.course.Course;
import io.faultline.report.course.PlacementTracker;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/// Tells what belongs to a [Part] in a run from what does not. It has to be asked in the order of
/// the trace.
public final class TagFilter {

    private static final SimTime NEVER = new SimTime(Long.MAX_VALUE);

    private final Course course;
    private final Map<Tag, String> tags;
    private final SimTime from;
    private final SimTime to;
    private final StatedTime stated;
    private final Frame frame; // null if everything belongs to it
    private final CallStatistics calls;
    private final boolean isWhole;
    private final PlacementTracker whereabouts;

    private TagFilter(
            Course course,
            Map<Tag, String> tags,
            SimTime from,
            SimTime to,
            StatedTime stated,
            Frame frame,
            CallStatistics calls) {
        this.course = course;
        this.tags = tags;
        this.from = from;
        this.to = to;
        this.stated = stated;
        this.frame = frame;
        this.calls = calls;
        isWhole = tags.isEmpty() && stated.equals(StatedTime.WHOLE_RUN);
        whereabouts =
                Collections.disjoint(tags.keySet(), Tag.OF_WHEREABOUTS)
                        ? null
                        : course.placements();
    }

    /// Everything belongs to it, as the controller in charge sees the run.
    ///
    /// @param trace of a run, which may go on
    public static TagFilter all(Trace trace) {
        return all(Course.as(Authority.inCharge(), trace));
    }

    /// Everything belongs to it.
    public static TagFilter all(Course course) {
        return new TagFilter(
                course,
                Map.of(),
                SimTime.ZERO,
                NEVER,
                StatedTime.WHOLE_RUN,
                null,
                new CallStatistics());
    }

    static TagFilter of(
            Map<Tag, String> tags,
            Course course,
            Frame frame,
            StatedTime stated,
            CallStatistics calls) {
        var from = SimTime.ZERO;
        var to = NEVER;
        if (tags.containsKey(Tag.DURING)) {
            var phases = frame.phases();
            var edges =
                    new SimTime[] {
                        SimTime.ZERO, phases.chaos(), phases.quiet(), phases.verify(), phases.end()
                    };
            int index = Tag.DURING.choices().indexOf(tags.get(Tag.DURING));
            from = edges[index];
            // The last instant belongs to the last part.
            to = edges[index + 1].isBefore(phases.end()) ? edges[index + 1] : to;
            to = from.equals(phases.end()) ? from : to;
        }
        return new TagFilter(course, tags, from, to, stated, frame, calls);
    }

    /// Whether everything belongs to it.
    boolean isWhole() {
        return isWhole;
    }

    /// The run that it tells the parts of, which is read when all have asked for it.
    Course course() {
        return course;
    }

    /// The trace of the run, as far as it has gone, with the beliefs and decisions of one
    /// controller.
    public Trace trace() {
        return course.trace();
    }

    /// The time of the last observation.
    public SimTime now() {
        var trace = trace();
        return trace.size() == 0 ? SimTime.ZERO : trace.get(trace.size() - 1).time();
    }

    /// The end of the run, if it is known. A run that hangs has no observations near its end.
    SimTime end() {
        return frame == null ? now() : frame.end().orElseGet(this::now);
    }

    /// The time that it covers, whatever phase is asked for.
    StatedTime stated() {
        return stated;
    }

    boolean isOver() {
        return frame == null || frame.end().isPresent();
    }

    boolean isOfPrograms() {
        return frame != null && frame.ofPrograms();
    }

    CallStatistics calls() {
        return calls;
    }

    /// The requested value of a tag.
    Optional<String> value(Tag tag) {
        return Optional.ofNullable(tags.get(tag));
    }

    /// Whether something that was found at a time belongs to it, as far as time goes.
    public boolean takes(SimTime time) {
        return !time.isBefore(from) && time.isBefore(to) && stated.contains(time);
    }

    /// Whether something that was found at an entry belongs to it, as far as time goes.
    public boolean takes(Trace.Entry entry) {
        return takes(entry.time());
    }

    /// Whether something that was found at an entry and concerns a partition belongs to it, as far
    /// as time, place and faults go.
    public boolean takes(Trace.Entry entry, PartitionId partition) {
        return isWhole || takes(entry) && takes(partition);
    }

    /// Whether a partition belongs to it now, as far as place and faults go.
    boolean takes(PartitionId partition) {
        return whereabouts == null
                || isAt(partition)
                        && is(
                                Tag.FAULT,
                                whereabouts.responsibleFaultKind(partition).orElse(Tag.NO_FAULT));
    }

    /// Whether something that was found at an entry and concerns a message belongs to it, as far as
    /// time and the message go.
    public boolean takes(Trace.Entry entry, MessageKind message, NodeId sender, NodeId receiver) {
        return isWhole
                || takes(entry)
                        && is(Tag.MESSAGE, message)
                        && is(Tag.FROM, sender)
                        && is(Tag.TO, receiver);
    }

    boolean isAt(PartitionId partition) {
        return whereabouts == null
                || is(Tag.PARTITION, partition)
                        && isOn(whereabouts.placementOf(partition).orElse(null));
    }

    private boolean isOn(PartitionPlaced place) {
        if (place == null) {
            return !(tags.containsKey(Tag.NODE)
                    || tags.containsKey(Tag.REGION)
                    || tags.containsKey(Tag.ZONE)
                    || tags.containsKey(Tag.RACK));
        }
        return is(Tag.NODE, place.node())
                && is(Tag.REGION, place.region())
                && (!tags.containsKey(Tag.ZONE) && !tags.containsKey(Tag.RACK)
                        || isIn(frame.map().apply(place.node())));
    }

    private boolean isIn(Location location) {
        return is(Tag.ZONE, location.zone()) && is(Tag.RACK, location.rack());
    }

    /// Whether something has a value of a tag, or that tag was not asked for.
    ///
    /// @param value a constant of an enum goes by its [name][Kind#name]
    boolean is(Tag tag, Object value) {
        var wanted = tags.get(tag);
        return wanted == null
                || wanted.equals(value instanceof Enum<?> it ? Kind.name(it) : value.toString());
    }

    /// The phase of a recovery that is asked for, if one is.
    Optional<RecoveryPhase> phase() {
        return Optional.ofNullable(tags.get(Tag.PHASE))
                .map(label -> RecoveryPhase.values()[Tag.PHASE.choices().indexOf(label)]);
    }

    /// How much of a span of time belongs to it, in nanoseconds.
    public long overlap(long since, long until) {
        return stated.overlap(Math.max(since, from.nanos()), Math.min(until, to.nanos()));
    }
}
