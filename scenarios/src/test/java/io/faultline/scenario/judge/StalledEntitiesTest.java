package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.history.Operation;
import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Entities whose work stops or slows down get a hint, and the line that it gives is a check that
/// their healthy twins pass.
class StalledEntitiesTest {
    private static final Duration TICK = Duration.ofMillis(100);

    /// Sends an item whenever the last one was acknowledged, or else after a timeout.
    @Entity
    static class Producer extends NodeEntity {
        private final boolean isDefective;

        private boolean isAcknowledged;

        Producer(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            while (true) {
                isAcknowledged = false;
                all(Consumer.class).getFirst().consume(this);
                await(isDefective ? Duration.ofDays(1) : TICK, () -> isAcknowledged);
                sleep(TICK);
            }
        }

        public void acknowledge() {
            isAcknowledged = true;
        }
    }

    @Entity
    static class Consumer extends NodeEntity {

        public void consume(Producer producer) {

            producer.acknowledge();
        }
    }

    /// Locks a key while it writes to its log. With the defect, a timeout leaks the lock.
    @Entity
    static class Store extends NodeEntity {
        private final boolean isDefective;
        private final Set<String> locked = new TreeSet<>();

        Store(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            every(TICK, () -> lockAndLog("k0"));
        }

        private void lockAndLog(String key) {
            if (locked.add(key)) {
                try {
                    all(Log.class).getFirst().append();
                    locked.remove(key);
                } catch (CallTimeoutException _) {
                    locked.removeIf(_ -> !isDefective);
                }
            }
            all(Log.class).getFirst().flush();
        }

        public String read(String key) {
            await(Duration.ofDays(1), () -> !locked.contains(key));
            return "";
        }
    }

    @Entity
    static class Log extends NodeEntity {
        public boolean append() {
            return true;
        }

        public void flush() {
            log("flushed");
        }
    }

    @Entity
    static class Reader extends NodeEntity {
        @Override
        protected void start() {
            var store = all(Store.class).getFirst();
            for (int i = 0; ; i++) {
                var key = "k" + i % 150;
                invoke(READ, key, () -> store.read(key));
                sleep(Duration.ofMillis(10));
            }
        }
    }

    /// With the defect, it sets no timer after a restart. Its invariant holds all the same.
    @Entity
    static class Scheduler extends NodeEntity {
        private final boolean isDefective;

        Scheduler(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            if (!isDefective || !disk().get("started", false)) {
                every(TICK, () -> all(Log.class).getFirst().flush());
            }
            disk().put("started", true);
            disk().sync();
        }

        @Invariant(eventually = true)
        static boolean runs(List<Scheduler> schedulers) {
            return schedulers.size() == 1;
        }
    }

    /// Backs off after a timeout. With the defect, it never returns to its usual pace.
    @Entity
    static class Poller extends NodeEntity {
        private final boolean isDefective;

        Poller(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            var pause = TICK;
            while (true) {
                try {
                    all(Log.class).getFirst().append();
                    pause = isDefective ? pause : TICK;
                } catch (CallTimeoutException _) {
                    pause = TICK.multipliedBy(5);
                }
                sleep(pause);
            }
        }
    }

    /// Refuses by returning `false`. With the defect, it does so for ever after a restart.
    @Entity
    static class Table extends NodeEntity {
        private final boolean isAvailable;

        Table(boolean isDefective) {
            isAvailable = !isDefective || !disk().get("started", false);
        }

        @Override
        protected void start() {
            disk().put("started", true);
            disk().sync();
        }

        public boolean put() {
            return isAvailable;
        }
    }

    @Entity
    static class Writer extends NodeEntity {
        @Override
        protected void start() {
            every(TICK, () -> invoke(Operation.WRITE, "x", "v", all(Table.class).getFirst()::put));
        }
    }

    private static Result run(String entities, boolean isDefective, String fault, String expect) {
        return InlineRuns.run(
"""
entities: { %s }
topology: { network: { latency: 1ms } }
phases: { warmup: 4s, chaos: 4s, quiet: 12s }
faults: [{ during: 1s..3s, %s }]
expect: { observed: [{ fault-healed: {} }], %s }
""",
                entities.replace("class: ", "class: " + StalledEntitiesTest.class.getName() + "$$")
                        .replace("DEFECT", "isDefective: " + isDefective),
                fault,
                expect);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
a: { class: Producer, DEFECT }, b: { class: Consumer } | isolation: { nodes: [b] } | consume by a has stopped
a: { class: Scheduler, DEFECT }, b: { class: Log }     | crash: { nodes: [a] }     | flush by a has stopped
a: { class: Poller, DEFECT }, b: { class: Log }        | isolation: { nodes: [b] } | append by a has slowed down
""")
    void changedWorkIsAHintUntilItIsStated(String entities, String fault, String words) {
        var broken = run(entities, true, fault, "").verdict();
        var hint = broken.hints().getFirst();

        assertThat(broken.exitCode()).isZero();
        assertThat(hint.sentence()).contains(words);
        assertThat(run(entities, false, fault, "").verdict().hints()).isEmpty();
        assertThat(run(entities, true, fault, hint.check()).verdict().exitCode()).isEqualTo(3);
        assertThat(run(entities, false, fault, hint.check()).verdict().exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
a: { class: Store, DEFECT }, b: { class: Log }, c: { class: Reader, callTimeout: 100ms } | isolation: { nodes: [b] } | c did not recover
a: { class: Table, DEFECT }, b: { class: Writer } | crash: { nodes: [a] } | calls to a were refused
""")
    void oneLockedKeyOrAHostThatOnlyRefusesViolatesLiveness(
            String entities, String fault, String words) {
        assertThat(run(entities, true, fault, "").verdict().byUrgency().getFirst())
                .satisfies(
                        it -> assertThat(it.answer()).isEqualTo(Answer.VIOLATED),
                        it -> assertThat(it.finding()).contains(words));
        assertThat(run(entities, false, fault, "").verdict().exitCode()).isZero();
    }
}
