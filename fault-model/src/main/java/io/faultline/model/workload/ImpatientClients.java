package io.faultline.model.workload;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Clientele;
import io.faultline.model.cluster.ColocatedEndpoint;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Work;
import io.faultline.model.network.ClientMessage;
import io.faultline.model.network.Envelope;
import io.faultline.model.network.Network;
import io.faultline.model.observation.RequestObserved.AnswerUnwanted;
import io.faultline.model.observation.RequestObserved.BreakerChanged;
import io.faultline.model.observation.RequestObserved.BreakerState;
import io.faultline.model.observation.RequestObserved.FailureCause;
import io.faultline.model.observation.RequestObserved.RepeatCause;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.observation.RequestObserved.RequestRepeated;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Simulated clients of one shard that send requests over the network with a timeout. They retry
/// after a timeout or a rejection, optionally hedge, and give up when the retry limit or the retry
/// budget is exhausted. A circuit breaker or a bulkhead may fail a request before it is sent.
///
/// Every request ends exactly once, with a response or a failure.
@Entity
final class ImpatientClients extends Clientele {

    private final Partition partition;
    private final PartitionId id;
    private final ClientSettings settings;
    private final RequestGenerator demand;
    private final RetryTokenBucket allowance;
    private final Optional<CircuitBreaker> breaker;
    private final Address address;
    private final List<Source> sources;
    private final String backoffs;
    private final Map<Long, Wish> open = new HashMap<>(); // never iterated
    private final LongSupplier numbers;
    private int waiting; // requests that were sent, and wait for an answer

    /// The clients' network endpoint.
    private final class Address extends ColocatedEndpoint {

        Address(Node node) {
            super(node);
        }

        @Override
        public void receive(Envelope envelope) {
            ImpatientClients.this.answered(envelope);
        }
    }

    /// A source of requests: one user in a closed loop, or all users together in an open loop.
    static final class Source {
        private Timer next;
        private boolean waits;
    }

    /// The state of one request across its attempts, until it succeeds or fails.
    static final class Wish {
        private final long number;
        private final Source source;
        private final Supplier<Work> work;
        private final long since = Kronos.currentTime();
        private int rounds;
        private int attempts;
        private int givenUp;
        private int refused;
        private long admittedIn; // the period of the circuit breaker
        private Timer patience;
        private Timer hedge;

        /// @param work supplies the work of each attempt
        private Wish(long number, Source source, Supplier<Work> work) {
            this.number = number;
            this.source = source;
            this.work = work;
        }

        /// Abandons the attempts sent so far; their responses will be ignored.
        private void giveUpAttempts() {
            givenUp = attempts;
            refused = 0;
            patience.cancel();
            if (hedge != null) {
                hedge.cancel();
            }
        }

        private boolean isRefused() {
            return refused == attempts - givenUp;
        }

        private Duration age() {
            return Duration.ofNanos(Kronos.currentTime() - since);
        }
    }

    /// @param numbers generates request numbers, shared by all clients of the shard
    ImpatientClients(
            Partition partition,
            Node place,
            ClientSettings settings,
            RequestGenerator demand,
            int sources,
            LongSupplier numbers) {
        super(partition, place);
        this.partition = partition;
        this.id = partition.id();
        this.settings = settings;
        this.demand = demand;
        this.allowance = new RetryTokenBucket(settings.budget());
        this.breaker = settings.breaker().map(CircuitBreaker::new);
        this.address = new Address(place);
        this.sources = Stream.generate(Source::new).limit(sources).toList();
        this.numbers = numbers;
        this.backoffs = "workload.backoff/" + id;
    }

    @Override
    protected void askFor(int entities) {
        demand.follow(entities);
        for (var source : sources) {
            if (source.next != null) {
                source.next.cancel();
            }
            if (!source.waits) {
                scheduleNext(source);
            }
        }
    }

    private void scheduleNext(Source source) {
        demand.untilNext()
                .ifPresent(nanos ->
                        source.next =
                                Kronos.timer(
                                        nanos, Turn.DELIVERY.of(id), () -> this.request(source)));
    }

    /// Starts the next request of a source.
    public void request(Source source) {
        source.waits = settings.users().isPresent();
        request(new Wish(numbers.getAsLong(), source, demand::work));
        if (settings.users().isEmpty()) {
            scheduleNext(source);
        }
    }

    @Override
    public void want(Work work) {
        request(new Wish(numbers.getAsLong(), new Source(), () -> work));
    }

    private void request(Wish wish) {
        open.put(wish.number, wish);
        allowance.earn();
        if (isAdmitted(wish)) {
            ask(wish);
        }
    }

    /// Whether the bulkhead and the circuit breaker admit an attempt. If not, the request fails.
    private boolean isAdmitted(Wish wish) {
        if (settings.bulkhead().filter(most -> waiting >= most).isPresent()) {
            fail(wish, FailureCause.BULKHEAD_FULL);
            return false;
        }
        if (breaker.isPresent()) {
            var before = breaker.get().state();
            var period = breaker.get().admit(Kronos.currentTime());
            observeBreaker(before);
            if (period.isEmpty()) {
                fail(wish, FailureCause.CIRCUIT_OPEN);
                return false;
            }
            wish.admittedIn = period.getAsLong();
        }
        return true;
    }

    private void observeBreaker(BreakerState before) {
        var state = breaker.orElseThrow().state();
        if (state != before) {
            Kronos.observe(new BreakerChanged(id, place().id(), before, state));
        }
    }

    private void ask(Wish wish) {
        int turn = Turn.TIMER.of(id);
        wish.rounds++;
        waiting++;
        wish.patience = Kronos.timer(settings.timeout().toNanos(), turn, () -> this.timedOut(wish));
        send(wish);
        settings.hedge()
                .ifPresent(after ->
                        wish.hedge = Kronos.timer(after.toNanos(), turn, () -> this.hedge(wish)));
    }

    private void send(Wish wish) {
        wish.attempts++;
        network()
                .send(
                        address,
                        partition,
                        new ClientMessage.Request(
                                id,
                                address,
                                wish.number,
                                wish.attempts,
                                wish.work.get(),
                                Kronos.currentTime(),
                                wish.patience.deadline().nanos()));
    }

    private Network network() {
        return partition.host().network();
    }

    /// Sends a hedged duplicate of an unanswered request; earlier attempts stay outstanding.
    public void hedge(Wish wish) {
        boolean isOnTrial = breaker.filter(b -> b.state() != BreakerState.CLOSED).isPresent();
        if (!isOnTrial && allowance.spend()) {
            repeated(wish, RepeatCause.HEDGED);
            send(wish);
        }
    }

    private void repeated(Wish wish, RepeatCause cause) {
        Kronos.observe(new RequestRepeated(id, wish.attempts + 1, cause));
    }

    /// Handles a timeout: retries or fails the request.
    public void timedOut(Wish wish) {
        again(wish, RepeatCause.TIMED_OUT, FailureCause.TIMED_OUT);
    }

    private void again(Wish wish, RepeatCause why, FailureCause orElse) {
        stopWaiting(wish, false);
        if (wish.rounds > settings.retries()) {
            fail(wish, orElse);
        } else if (!allowance.spend()) {
            fail(wish, FailureCause.OUT_OF_BUDGET);
        } else {
            Kronos.after(wait(wish.rounds), Turn.DELIVERY.of(id), () -> this.askAgain(wish, why));
        }
    }

    /// Ends the current round of attempts and reports its outcome to the circuit breaker.
    private void stopWaiting(Wish wish, boolean isAnswered) {
        wish.giveUpAttempts();
        waiting--;
        breaker.ifPresent(it -> {
            var before = it.state();
            it.ended(wish.admittedIn, isAnswered, Kronos.currentTime());
            observeBreaker(before);
        });
    }

    /// The backoff after the given number of rounds, in nanoseconds.
    private long wait(int rounds) {
        return settings.backoff()
                .map(backoff ->
                        backoff.jitter().vary(backoff.after(rounds), Kronos.random(backoffs)))
                .orElse(Duration.ZERO)
                .toNanos();
    }

    /// Retries a request after its backoff.
    public void askAgain(Wish wish, RepeatCause why) {
        if (isAdmitted(wish)) {
            repeated(wish, why);
            ask(wish);
        }
    }

    /// Handles a response from the shard.
    public void answered(Envelope envelope) {
        if (network().arrives(envelope)
                && !envelope.isCopy()
                && envelope.message() instanceof ClientMessage.Answer(var request, var served)) {
            var wish = open.get(request.number());
            if (wish != null && request.attempt() > wish.givenUp) {
                answered(wish, served);
            } else if (served) {
                long latency = Kronos.currentTime() - request.sentAt();
                Kronos.observe(new AnswerUnwanted(id, Duration.ofNanos(latency)));
            }
        }
    }

    private void answered(Wish wish, boolean served) {
        if (served) {
            stopWaiting(wish, true);
            Kronos.observe(new RequestAnswered(id, wish.number, wish.age(), wish.attempts));
            over(wish);
            return;
        }
        wish.refused++;
        if (wish.isRefused()) {
            again(wish, RepeatCause.REFUSED, FailureCause.REFUSED);
        }
    }

    private void fail(Wish wish, FailureCause cause) {
        Kronos.observe(new RequestFailed(id, wish.number, wish.age(), wish.attempts, cause));
        over(wish);
    }

    private void over(Wish wish) {
        open.remove(wish.number);
        if (wish.source.waits) {
            wish.source.waits = false;
            scheduleNext(wish.source);
        }
    }

    @Override
    public String toString() {
        return partition + ".clients";
    }
}
