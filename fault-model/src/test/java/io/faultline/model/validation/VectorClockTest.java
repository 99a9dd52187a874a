package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Exponential;
import io.faultline.model.Guest;
import io.faultline.model.OwnActor;
import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.VectorClock;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.network.Message;
import io.faultline.model.network.Message.OwnMessage;
import io.faultline.model.observation.Observed.OwnObservation;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;

/// Vector clocks say exactly what happened before what, and Lamport clocks only half of it:
/// compared with the graph of events that the simulation itself keeps (Lamport, *Time, clocks, and
/// the ordering of events in a distributed system*, CACM 1978).
@Tag("extended")
class VectorClockTest {

    private static final int ACTOR_COUNT = 8;
    private static final int SAMPLED_PAIR_COUNT = 100_000;

    /// An event of an actor. Its number is its place in [History#steps].
    record Stepped(int number) implements OwnObservation {}

    record Letter(VectorClock clock, long time) implements OwnMessage {}

    private record Step(String actor, VectorClock clock, long lamportTime) {}

    /// All that the actors of a run did.
    private static final class History {
        private final List<Step> steps = new ArrayList<>();
        private final List<Chatter> actors = new ArrayList<>();
    }

    private record Chat(History history, int node) implements OwnActor {
        @Override
        public Guest settle(String name, World world) {
            var actor = new Chatter(name, world.members().get(node), history);
            history.actors.add(actor);
            return actor;
        }
    }

    /// Writes to others at random, and notes what it hears.
    @Entity
    static class Chatter extends Guest {
        private final History history;
        private VectorClock clock = VectorClock.ZERO;
        private long lamportTime;

        Chatter(String name, Node host, History history) {
            super(name, host);
            this.history = history;
        }

        @Override
        public void start() {
            scheduleNextLetter();
        }

        private void scheduleNextLetter() {
            var random = Kronos.random("chat/" + this);
            Kronos.after(new Exponential(10e6).sampleNanos(random), () -> this.write());
        }

        public void write() {
            tickAndRecordStep();
            var others = history.actors;
            var to = others.get(Kronos.random("whom/" + this).nextInt(others.size()));
            if (to != this) {
                send(to, new Letter(clock, lamportTime));
            }
            scheduleNextLetter();
        }

        @Override
        protected void handle(Message message) {
            var letter = (Letter) message;
            clock = clock.join(letter.clock());
            lamportTime = Math.max(lamportTime, letter.time());
            tickAndRecordStep();
        }

        private void tickAndRecordStep() {
            clock = clock.increment(toString());
            lamportTime++;
            Kronos.observe(new Stepped(history.steps.size()));
            history.steps.add(new Step(toString(), clock, lamportTime));
        }
    }

    /// For each step those that happened before it: the last of the same actor, and the one that
    /// caused it.
    private static List<BitSet> causalPredecessors(TestRun run, History history) {
        var before = new ArrayList<BitSet>();
        var last = new HashMap<String, Integer>();
        run.trace().stream()
                .filter(entry -> entry.what() instanceof Stepped)
                .forEach(entry -> {
                    int number = before.size();
                    var those = new BitSet();
                    var own = last.put(history.steps.get(number).actor(), number);
                    if (own != null) {
                        addStepAndItsPredecessors(own, those, before);
                    }
                    for (var cause : run.trace().causes(entry)) {
                        if (cause.what() instanceof Stepped(var earlier) && earlier < number) {
                            addStepAndItsPredecessors(earlier, those, before);
                        }
                    }
                    before.add(those);
                });
        return before;
    }

    private static void addStepAndItsPredecessors(int step, BitSet to, List<BitSet> before) {
        to.or(before.get(step));
        to.set(step);
    }

    /// How often a rule is wrong about pairs of steps.
    private static long countErrors(
            History history, List<BitSet> before, BiPredicate<Step, Step> isBefore) {
        var random = new SplittableRandom(32);
        long errors = 0;
        for (int i = 0; i < SAMPLED_PAIR_COUNT; i++) {
            int a = random.nextInt(before.size());
            int b = random.nextInt(before.size());
            boolean says = isBefore.test(history.steps.get(a), history.steps.get(b));
            errors += says == before.get(b).get(a) ? 0 : 1;
        }
        return errors;
    }

    @Test
    void vectorClocksCaptureTheHappensBeforeRelationExactly() {
        var history = new History();
        var settings =
                Settings.of(ACTOR_COUNT)
                        .with(Settings.network(new Exponential(5e6), new Probability(0.1)));
        var actors = new HashMap<String, OwnActor>();
        for (int i = 0; i < ACTOR_COUNT; i++) {
            actors.put("C" + i, new Chat(history, i));
        }
        var run = new TestRun(settings.protocol("actors", actors)).until(3000);
        var before = causalPredecessors(run, history);
        assertThat(before).hasSameSizeAs(history.steps).hasSizeGreaterThan(3000);

        assertThat(countErrors(history, before, (a, b) -> a.clock().isBefore(b.clock()))).isZero();
        assertThat(
                        countErrors(
                                history,
                                before,
                                (a, b) ->
                                        a != b
                                                && !b.clock().isBefore(a.clock())
                                                && !a.clock().isConcurrentWith(b.clock())))
                .isZero();
        // Negative control: a smaller number says too much, though never too little.
        assertThat(countErrors(history, before, (a, b) -> a.lamportTime() < b.lamportTime()))
                .isGreaterThan(100);
        for (int i = 0; i < before.size(); i++) {
            long time = history.steps.get(i).lamportTime();
            assertThat(before.get(i).stream().mapToLong(a -> history.steps.get(a).lamportTime()))
                    .allMatch(earlier -> earlier < time);
        }
    }
}
