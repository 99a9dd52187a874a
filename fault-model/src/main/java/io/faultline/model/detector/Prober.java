package io.faultline.model.detector;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Partition;
import io.faultline.model.network.DetectorMessage.Favour;
import io.faultline.model.network.DetectorMessage.Question;
import io.faultline.model.network.Endpoint;
import io.faultline.model.network.Message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The actor that sends the periodic pings of the [Probe] failure detector, and forwards timely
/// responses to the monitor on its node. It also handles indirect probes, second opinions and
/// random sampling.
@Entity
public class Prober extends Actor {

    private final Probe settings;
    private final HeartbeatMonitor monitor;
    private final int[] watched;
    private final Timer[] timers;
    private final long[] numbers;
    private final boolean[] isAnswered;
    private final long[] asked; // send times, by the monotonic clock
    private final int[] missed;

    private List<Partition> partitions = List.of();
    private PeerMonitorDirectory colleagues = PeerMonitorDirectory.NONE;
    private RandomStream choices;
    private boolean hasStarted;

    // Replicas are probed as well, and always respond.
    private Timer[] replicaTimers = {};
    private long[] replicaAsked = {};

    private final Map<Long, Errand> errands = new HashMap<>(); // never iterated
    private long lastErrand;

    /// A pending probe on behalf of another watcher.
    private record Errand(Message.SecondOpinion order, Timer end) {}

    Prober(Probe settings, int[] watched, HeartbeatMonitor monitor) {
        super(monitor + "/prober", monitor.host());
        this.settings = settings;
        this.monitor = monitor;
        this.watched = watched;
        this.timers = new Timer[watched.length];
        this.numbers = new long[watched.length];
        this.isAnswered = new boolean[watched.length];
        this.asked = new long[watched.length];
        this.missed = new int[watched.length];
        host().house(this);
    }

    @NonEvent
    public void meet(List<Partition> partitions) {
        this.partitions = partitions;
    }

    /// Supplies the directory of the other watchers.
    @NonEvent
    void meet(PeerMonitorDirectory colleagues) {
        this.colleagues = colleagues;
    }

    /// Starts probing.
    public void start() {
        hasStarted = true;
        if (host().isUp()) {
            for (int at = 0; at < watched.length; at++) {
                askForTheFirstTime(at);
            }
            settings.sampling()
                    .ifPresent(sampling -> {
                        sampleAfter(host().phase(sampling.every()));
                        int replicas =
                                partitions.size() * (1 + sampling.replicas()) - 1 - watched.length;
                        replicaTimers = new Timer[Math.max(0, replicas)];
                        replicaAsked = new long[replicaTimers.length];
                        for (int replica = 0; replica < replicaTimers.length; replica++) {
                            double phase = choices().nextUniform();
                            askReplicaAfter(
                                    replica, (long) (phase * settings.heartbeat().toNanos()));
                        }
                    });
        }
    }

    private void sampleAfter(long nanos) {
        whileUp(nanos, Turn.TIMER.of(partition(0).id()), () -> this.sample());
    }

    /// Sends an extra probe to the target with the oldest response in a random sample.
    public void sample() {
        var sampling = settings.sampling().orElseThrow();
        sampleAfter(sampling.every().toNanos());
        // The sample may also include this shard itself and the replicas.
        int all = watched.length + replicaAsked.length;
        long oldest = Long.MAX_VALUE;
        int chosen = all;
        for (int i = 0; i < sampling.among(); i++) {
            int drawn = choices().nextInt(all + 1);
            if (drawn < watched.length ? isAnswered[drawn] : drawn < all) {
                long answer =
                        drawn < watched.length
                                ? asked[drawn]
                                : replicaAsked[drawn - watched.length];
                if (answer < oldest) {
                    oldest = answer;
                    chosen = drawn;
                }
            }
        }
        if (chosen < watched.length) {
            timers[chosen].cancel();
            ask(chosen);
        } else if (chosen < all) {
            replicaTimers[chosen - watched.length].cancel();
            askReplica(chosen - watched.length);
        }
    }

    private void askReplicaAfter(int replica, long nanos) {
        replicaTimers[replica] =
                whileUp(
                        nanos,
                        Turn.TIMER.of(partition(0).id()),
                        () -> this.askReplicaAgain(replica));
    }

    /// Sends the periodic probe to a replica.
    public void askReplicaAgain(int replica) {
        askReplica(replica);
    }

    private void askReplica(int replica) {
        long now = host().clock().counted();
        replicaAsked[replica] = now;
        colleagues.replica(replica).ifPresent(monitor::tellInPassing);
        long next = now + settings.heartbeat().toNanos();
        askReplicaAfter(replica, settings.looks(host()).from(next) - now);
    }

    private RandomStream choices() {
        if (choices == null) {
            choices = Kronos.random("helpers/" + this);
        }
        return choices;
    }

    private void askForTheFirstTime(int at) {
        var period = settings.heartbeat();
        long late = (host().phase(period) + partition(at).host().phase(period)) % period.toNanos();
        if (late == 0) {
            ask(at);
        } else {
            after(at, late, () -> this.askAgain(at));
        }
    }

    private Partition partition(int at) {
        return partitions.get(watched[at]);
    }

    private void ask(int at) {
        var partition = partition(at);
        long number = ++numbers[at];
        isAnswered[at] = false;
        asked[at] = host().clock().counted();
        long shown = host().clock().read();
        var other =
                settings.secondOpinion() && missed[at] == settings.misses() - 1
                        ? colleagues.another(partition.id(), choices())
                        : Optional.<PeerMonitor>empty();
        if (other.isPresent()) {
            long patience = 3 * settings.timeout().toNanos();
            monitor.mayBeSilentFor(partition.id(), 2 * patience);
            send(other.get(), new Message.SecondOpinion(partition.id(), this, number, shown));
            after(at, patience, () -> this.withoutOpinion(at));
            return;
        }
        if (settings.isIrregular() && missed[at] < settings.misses()) {
            monitor.mayBeSilentFor(partition.id(), settings.left(missed[at]));
        }
        send(partition, new Question(partition.id(), List.of(this), number, shown));
        colleagues.of(partition.id()).ifPresent(monitor::tellInPassing);
        after(at, settings.timeout().toNanos(), () -> this.unanswered(at, number, shown));
    }

    private void after(int at, long nanos, Runnable call) {
        timers[at] = whileUp(nanos, Turn.TIMER.of(partition(at).id()), call);
    }

    /// Handles the timeout of a direct probe.
    ///
    /// @param shown the clock reading when the probe was sent
    public void unanswered(int at, long number, long shown) {
        if (settings.helpers() == 0) {
            miss(at);
            return;
        }
        var partition = partition(at);
        for (var helper : helpers(at)) {
            send(helper, new Favour(partition.id(), partition, this, number, shown));
        }
        after(at, settings.timeout().toNanos(), () -> this.unansweredByAll(at));
    }

    /// Handles the timeout of the indirect probes.
    public void unansweredByAll(int at) {
        miss(at);
    }

    /// Handles the timeout of a second opinion, which does not count as a miss.
    public void withoutOpinion(int at) {
        over(at);
    }

    private void miss(int at) {
        missed[at]++;
        over(at);
    }

    private List<Partition> helpers(int at) {
        var others = new ArrayList<>(partitions);
        others.removeIf(one -> one == partition(at) || one.host() == host());
        var chosen = new ArrayList<Partition>();
        while (chosen.size() < settings.helpers() && !others.isEmpty()) {
            chosen.add(others.remove(choices().nextInt(others.size())));
        }
        return chosen;
    }

    /// Ends the current probe, and schedules the next.
    private void over(int at) {
        isAnswered[at] = true;
        long now = host().clock().counted();
        long spent = settings.pace() == Pace.AFTER_ANSWER ? 0 : now - asked[at];
        long next = now + Math.max(0, settings.heartbeat().toNanos() - spent);
        after(at, settings.looks(host()).from(next) - now, () -> this.askAgain(at));
    }

    /// Sends the next periodic probe.
    public void askAgain(int at) {
        ask(at);
    }

    /// Probes a shard early because its connection has closed, if the settings ask for that.
    @NonEvent
    boolean asksOnceClosed(int at) {
        if (settings.closed() == ClosedConnection.ASKED && isAnswered[at]) {
            timers[at].cancel();
            long now = host().clock().counted();
            after(at, settings.looks(host()).from(now) - now, () -> this.askAgain(at));
        }
        return settings.closed() == ClosedConnection.ASKED;
    }

    /// Resets the count of missed probes.
    @NonEvent
    void beginAfresh(int at) {
        missed[at] = 0;
    }

    @Override
    protected void handle(Message message) {
        switch (message) {
            case Message.NumberedHeartbeat answer -> answered(answer);
            case Message.Refused(_, var number) when errands.containsKey(number) -> fail(number);
            case Message.Refused(var partition, var number) -> {
                int at = monitor.place(partition);
                if (number == numbers[at] && !isAnswered[at]) {
                    timers[at].cancel();
                    miss(at);
                    if (missed[at] >= settings.misses()) {
                        monitor.mayBeSilentFor(partition, 0);
                    }
                }
            }
            case Message.Accused vote -> send(monitor, vote);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private void answered(Message.NumberedHeartbeat answer) {
        var errand = errands.remove(answer.number());
        if (errand != null) {
            errand.end().cancel();
            var order = errand.order();
            reply(
                    order.asker(),
                    new Message.NumberedHeartbeat(
                            order.partition(), order.number(), order.asked()));
            return;
        }
        int at = monitor.place(answer.partition());
        if (answer.number() == numbers[at] && !isAnswered[at]) {
            timers[at].cancel();
            missed[at] = 0;
            over(at);
            send(monitor, answer);
        }
    }

    private void reply(Endpoint to, Message message) {
        host().network().send(host(), to, message);
    }

    // Second opinions.

    /// Probes a shard on behalf of another watcher.
    @NonEvent
    void askFor(Message.SecondOpinion order) {
        long number = --lastErrand; // own probes have positive numbers
        var partition = partitions.get(order.partition().rank());
        errands.put(
                number,
                new Errand(
                        order,
                        whileUp(
                                2 * settings.timeout().toNanos(),
                                Turn.TIMER.of(partition.id()),
                                () -> this.failed(number))));
        long shown = host().clock().read();
        send(partition, new Question(partition.id(), List.of(this), number, shown));
    }

    /// Handles the timeout of a probe on behalf of another watcher.
    public void failed(long number) {
        fail(number);
    }

    /// Reports the failed probe to the requester, and accuses the shard as well.
    private void fail(long number) {
        var errand = errands.remove(number);
        if (errand != null) {
            errand.end().cancel();
            var order = errand.order();
            reply(order.asker(), new Message.Refused(order.partition(), order.number()));
            monitor.mayBeSilentFor(order.partition(), 0);
        }
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        errands.clear();
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        if (hasStarted) {
            this.start();
        }
    }
}
