package io.faultline.model.checkpoint;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.checkpoint.CheckpointHistory.Point;
import io.faultline.model.cluster.NodeDisk;
import io.faultline.model.cluster.Partition;
import io.faultline.model.network.CheckpointMessage;
import io.faultline.model.network.Message;
import io.faultline.model.observation.CheckpointObserved.CheckpointAborted;
import io.faultline.model.observation.CheckpointObserved.CheckpointBegun;
import io.faultline.model.observation.CheckpointObserved.CheckpointFailure;
import io.faultline.model.observation.CheckpointObserved.CheckpointSkipped;
import io.faultline.model.observation.CheckpointObserved.CheckpointWritten;
import io.faultline.model.observation.CheckpointObserved.RestoreFailure;
import io.faultline.model.observation.CheckpointObserved.StateNotRestored;
import io.faultline.model.observation.CheckpointObserved.StateRestored;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The actor that periodically checkpoints one shard's state to its node's disk, and restores the
/// latest usable checkpoint after a restart. It reports the work that the crash lost.
@Entity
public class Checkpointer extends Actor {

    private static final Point SCRATCH = new Point(0, 0, 0, 0, true, false, 0);

    private final Partition partition;
    private final CheckpointSettings settings;
    private final CheckpointHistory timeline;

    private long origin;
    private int captured;
    private boolean isIntact = true;
    private long crashedAt;

    // The work contained in the state when it was last restored, and the time of that restore.
    private long worked;
    private long workingSince;
    private Optional<Writing> writing = Optional.empty();
    private boolean isReading;
    private boolean isStarting;
    private int givenUp;
    private Optional<CheckpointMessage.Restore> question = Optional.empty();
    private Timer next;

    /// A checkpoint that is not durable yet.
    record Writing(Point point, NodeDisk.Transfer transfer) {}

    Checkpointer(Partition partition, CheckpointSettings settings) {
        super(partition.id() + ".checkpointer", partition.host());
        this.partition = partition;
        this.settings = settings;
        this.timeline =
                new CheckpointHistory(
                        settings.retention().toNanos(), settings.keep().orElse(Integer.MAX_VALUE));
    }

    /// Takes the first checkpoint, and schedules the next.
    public void start() {
        origin = host().clock().counted();
        workingSince = Kronos.currentTime();
        this.due();
    }

    /// Returns the working time that the shard's state contains at a time, without lost work.
    private long work(long until) {
        return worked + until - workingSince;
    }

    /// Starts a checkpoint, unless the previous one is still being written.
    public void due() {
        if (!settings.blocking()) {
            long interval = settings.period().toNanos();
            scheduleIn(interval - (host().clock().counted() - origin) % interval);
        }
        if (!host().isUp() || !isIntact) {
            return;
        }
        writing.filter(this::isOverdue).ifPresent(_ -> abort(CheckpointFailure.TIMED_OUT));
        writing.ifPresentOrElse(
                last ->
                        Kronos.observe(
                                new CheckpointSkipped(partition.id(), last.point().number())),
                this::capture);
    }

    private boolean isOverdue(Writing last) {
        long since = Kronos.currentTime() - last.point().at();
        return settings.timeout().filter(timeout -> since >= timeout.toNanos()).isPresent();
    }

    private void scheduleIn(long nanos) {
        next = timer(nanos, Turn.TIMER.of(partition.id()), () -> this.due());
    }

    private void capture() {
        long now = Kronos.currentTime();
        var base = timeline.newest();
        boolean full = base.isEmpty() || timeline.sinceFull() >= settings.fullEvery();
        long bytes =
                full
                        ? settings.state().count()
                        : settings.changed(work(now) - base.orElseThrow().work());
        var point = new Point(++captured, now, work(now), bytes, full, false, now);
        var begun = new Writing(point, new NodeDisk.Transfer(true));
        writing = Optional.of(begun);
        Kronos.observe(new CheckpointBegun(partition.id(), point.number(), bytes));
        partition.standStill(settings.blocking());
        host().storage()
                .take(
                        begun.transfer(),
                        settings.duration().toNanos() + settings.transfer(bytes),
                        Turn.TIMER.of(partition.id()),
                        () -> this.written(begun));
        if (!settings.timeoutWaits()) {
            settings.timeout()
                    .ifPresent(most ->
                            Kronos.after(
                                    most.toNanos(),
                                    Turn.SAMPLING.of(partition.id()),
                                    () -> this.timeOver(begun)));
        }
    }

    /// Aborts a checkpoint at its timeout, unless it has completed.
    public void timeOver(Writing late) {
        if (!writing.equals(Optional.of(late))) {
            return;
        }
        abort(CheckpointFailure.TIMED_OUT);
        givenUp++;
        if (settings.tolerated().filter(most -> givenUp > most).isPresent()) {
            goBack();
        } else {
            goOn();
        }
    }

    /// Rolls the shard back to its last checkpoint.
    private void goBack() {
        givenUp = 0;
        isIntact = false;
        crashedAt = Kronos.currentTime();
        partition.standStill(true);
        var chain = timeline.restorable(crashedAt, crashedAt);
        read(chain.isEmpty() ? List.of(SCRATCH) : chain);
    }

    /// Handles the end of a checkpoint's disk write. The checkpoint may already be aborted.
    public void written(Writing done) {
        if (!writing.equals(Optional.of(done))) {
            return;
        }
        if (done.transfer().hasFailed()) {
            abort(CheckpointFailure.DISK_ERROR);
        } else {
            var point = done.point();
            writing = Optional.empty();
            givenUp = 0;
            timeline.add(
                    new Point(
                            point.number(),
                            point.at(),
                            point.work(),
                            point.bytes(),
                            point.full(),
                            done.transfer().isCorrupt(),
                            Kronos.currentTime()
                                    + settings.unflushed().map(Duration::toNanos).orElse(0L)));
            var took = Duration.ofNanos(Kronos.currentTime() - point.at());
            Kronos.observe(new CheckpointWritten(partition.id(), point.number(), took));
        }
        goOn();
    }

    private void abort(CheckpointFailure cause) {
        writing.ifPresent(last ->
                Kronos.observe(
                        new CheckpointAborted(partition.id(), last.point().number(), cause)));
        writing = Optional.empty();
    }

    /// Resumes work. In blocking mode, the next checkpoint is one full interval away.
    private void goOn() {
        partition.standStill(false);
        if (settings.blocking()) {
            scheduleIn(settings.period().toNanos());
        }
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        abort(CheckpointFailure.CRASHED);
        if (!host().keepsWrites()) {
            timeline.crash(Kronos.currentTime());
        }
        partition.standStill(true);
        question = Optional.empty();
        isReading = false;
        if (settings.blocking() && next != null) {
            next.cancel();
        }
        if (isIntact) {
            isIntact = false;
            crashedAt = Kronos.currentTime();
        }
    }

    @Override
    @NonEvent
    public void nodeWiped() {
        timeline.clear();
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        isStarting = true;
        read();
    }

    @Override
    @NonEvent
    public boolean isRestoring() {
        return isStarting && isReading;
    }

    private void read() {
        long target =
                settings.target()
                        .map(Duration::toNanos)
                        .map(wanted -> Math.min(wanted, crashedAt))
                        .orElse(crashedAt);
        var chain = timeline.restorable(target, Kronos.currentTime());
        if (chain.isEmpty()) {
            fail(RestoreFailure.NO_CHECKPOINT);
        } else {
            read(chain);
        }
    }

    private void read(List<Point> chain) {
        isReading = true;
        var transfer = new NodeDisk.Transfer(false);
        long nanos =
                settings.restart().toNanos() + chain.stream().mapToLong(this::timeToRead).sum();
        host().storage()
                .take(
                        transfer,
                        nanos,
                        Turn.DELIVERY.of(partition.id()),
                        whileUp(() -> read(chain, transfer)));
    }

    private long timeToRead(Point point) {
        return settings.transfer(point.bytes());
    }

    /// Completes a restore once the disk has read the chain of checkpoints.
    private void read(List<Point> chain, NodeDisk.Transfer transfer) {
        isReading = false;
        if (transfer.hasFailed()) {
            fail(RestoreFailure.DISK_ERROR);
            return;
        }
        var point = chain.getLast();
        timeline.backTo(point);
        isIntact = true;
        isStarting = false;
        var lost = Duration.ofNanos(work(crashedAt) - point.work());
        worked = point.work();
        workingSince = Kronos.currentTime();
        Kronos.observe(
                new StateRestored(
                        partition.id(),
                        point.number(),
                        lost,
                        Duration.ofNanos(Kronos.currentTime() - crashedAt),
                        chain.stream().mapToLong(Point::bytes).sum()));
        answer(true);
        goOn();
    }

    private void fail(RestoreFailure cause) {
        Kronos.observe(new StateNotRestored(partition.id(), cause));
        answer(false);
    }

    private void answer(boolean succeeded) {
        question.ifPresent(asked ->
                partition.tell(
                        new CheckpointMessage.Restored(partition.id(), asked.number(), succeeded)));
        question = Optional.empty();
    }

    @Override
    protected void handle(Message message) {
        if (!(message instanceof CheckpointMessage.Restore restore)) {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
        question = Optional.of(restore);
        if (isIntact) {
            answer(true);
        } else if (!isReading) {
            read();
        }
    }
}
