package io.faultline.model.job;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.JobMessage;
import io.faultline.model.network.Message;
import io.faultline.model.observation.JobObserved.JobStarted;
import io.faultline.model.observation.JobObserved.JobStopped;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;

/// The actor that runs the jobs of one shard. It starts newly assigned jobs one at a time, and
/// after a crash asks the [Scheduler] for its assignments.
@Entity
public class Runner extends Actor {

    private final PartitionId partition;
    private final Jobs settings;
    private final Scheduler scheduler;
    private final SortedSet<String> running = new TreeSet<>();
    private final Queue<String> toBeStarted = new ArrayDeque<>();

    Runner(PartitionId partition, Node host, Jobs settings, Scheduler scheduler) {
        super(partition + ".jobs", host);
        this.partition = partition;
        this.settings = settings;
        this.scheduler = scheduler;
        settings.list().stream()
                .filter(job -> job.on().equals(partition))
                .map(Job::name)
                .forEach(running::add);
    }

    @Override
    protected void handle(Message message) {
        switch (message) {
            case JobMessage.Start(_, var job) -> {
                if (!running.contains(job) && !toBeStarted.contains(job)) {
                    toBeStarted.add(job);
                    if (toBeStarted.size() == 1) {
                        startNext();
                    }
                }
            }
            case JobMessage.Stop(_, var job) -> {
                if (running.remove(job)) {
                    Kronos.observe(new JobStopped(job, partition));
                }
            }
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private void startNext() {
        host().work(
                        settings.start().toNanos(),
                        Turn.DELIVERY.of(partition),
                        whileUp(this::onJobStarted));
    }

    private void onJobStarted() {
        var job = toBeStarted.remove();
        running.add(job);
        Kronos.observe(new JobStarted(job, partition));
        if (!toBeStarted.isEmpty()) {
            startNext();
        }
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        running.forEach(job -> Kronos.observe(new JobStopped(job, partition)));
        running.clear();
        toBeStarted.clear();
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        send(scheduler, new JobMessage.Ask(partition));
    }
}
