package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.Invariant;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.history.Operation;
import io.faultline.report.Result;
import io.faultline.scenario.InlineRuns;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Entities can end broken although every host is up and no client complains. Each is run with and
/// without its defect.
class StalledEntitiesTest {
    private static final Duration TICK = Duration.ofMillis(100);

    /// Sends an item whenever the last one was acknowledged, or else after a timeout.
    @Entity
    static class Producer extends NodeEntity {
        private final boolean isDefective;
        private final int items;
        private boolean isAcknowledged;

        Producer(boolean isDefective, int items) {
            this.isDefective = isDefective;
            this.items = items;
        }

        @Override
        protected void start() {
            for (int i = 0; i < items; i++) {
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
        private final Duration cost;

        Consumer(Duration cost) {
            this.cost = cost;
        }

        public void consume(Producer producer) {
            work(cost);
            producer.acknowledge();
        }
    }

    /// The first replica leads. With the defect, it stays in the role of its start after a restart.
    @Entity
    static class Replica extends NodeEntity {
        private final boolean isDefective;

        Replica(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            become("joining");
            boolean isRestart = disk().get("started", false);
            disk().put("started", true);
            disk().sync();
            if (!isRestart || !isDefective) {
                become(index() == 0 ? "leader" : "follower");
            }
            every(TICK, () -> others(Replica.class).forEach(Replica::beat));
        }

        public void beat() {
            log("beat");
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

    private static Result run(String entities, String fault) {
        return InlineRuns.run(
                """
                entities: { %s }
                topology: { network: { latency: 1ms } }
                phases: { warmup: 4s, chaos: 4s, quiet: 12s }
                faults: [{ during: 1s..3s, %s }]
                expect: { observed: [{ fault-healed: {} }] }
                """,
                entities.replace("class: ", "class: " + StalledEntitiesTest.class.getName() + "$$"),
                fault);
    }

    private static void assertBrokenOnlyIf(boolean isDefective, Result result, String symptom) {
        assertThat(result.verdict().exitCode())
                .as("%s", result.verdict().byUrgency().getFirst())
                .isEqualTo(isDefective ? 2 : 0);
        if (isDefective) {
            assertThat(InlineRuns.judgement(result, "the system ends healthy").finding())
                    .contains(symptom);
        }
    }

    private static Result runPipeline(boolean isDefective, int items, String cost) {
        return run(
                "producer: { class: Producer, isDefective: %s, items: %s }, consumer: { class: Consumer, cost: %s }"
                        .formatted(isDefective, items, cost),
                "isolation: { nodes: [consumer] }");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPipelineMustResumeAfterALostMessage(boolean isDefective) {
        assertBrokenOnlyIf(isDefective, runPipeline(isDefective, 100_000, "1ms"), "but not since");
    }

    @Test
    void aPipelineMayFinishDuringAFault() {
        assertBrokenOnlyIf(false, runPipeline(false, 55, "1ms"), "");
    }

    @Test
    void messagesMustNotPileUp() {
        assertBrokenOnlyIf(true, runPipeline(false, 100_000, "1s"), "in the inbox of consumer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRoleMustBeTakenAgain(boolean isDefective) {
        var replicas =
                "node: { class: Replica, replicas: 3, isDefective: %s }".formatted(isDefective);

        assertBrokenOnlyIf(
                isDefective,
                run(replicas, "crash: { nodes: [node1] }"),
                "no host has had the role leader");
        assertBrokenOnlyIf(
                isDefective,
                run(replicas, "crash: { nodes: [node2] }"),
                "node2 has had the role joining");
    }

    @ParameterizedTest
    @Tag("extended")
    @ValueSource(booleans = {true, false})
    void oneKeyAmongManyMustNotStayLocked(boolean isDefective) {
        var result =
                run(
                        "store: { class: Store, isDefective: %s }, log: { class: Log }, reader: { class: Reader, callTimeout: 100ms }"
                                .formatted(isDefective),
                        "isolation: { nodes: [log] }");

        assertBrokenOnlyIf(isDefective, result, "calls on k0 failed");
    }

    /// The second replica leads once the first is silent. With the defect, it never steps down.
    @Entity
    static class Standby extends NodeEntity {
        private final boolean isDefective;
        private Duration lastHeard = Duration.ZERO;

        Standby(boolean isDefective) {
            this.isDefective = isDefective;
        }

        @Override
        protected void start() {
            become(index() == 0 ? "leader" : "follower");
            every(
                    TICK,
                    () -> {
                        others(Standby.class).forEach(Standby::beat);
                        if (uptime().minus(lastHeard).toSeconds() > 0) {
                            become("leader");
                        }
                    });
        }

        public void beat() {
            lastHeard = uptime();
            if (index() > 0 && !isDefective) {
                become("follower");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExclusiveRoleMustEndWithOneHolder(boolean isDefective) {
        assertBrokenOnlyIf(
                isDefective,
                run(
                        "node: { class: Standby, replicas: 2, isDefective: %s }"
                                .formatted(isDefective),
                        "isolation: { nodes: [node1] }"),
                "node1, node2 all have the role leader");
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGoalThatWasMetAllAlongDoesNotExcuseStoppedWork(boolean isDefective) {
        assertBrokenOnlyIf(
                isDefective,
                run(
                        "scheduler: { class: Scheduler, isDefective: %s }, log: { class: Log }"
                                .formatted(isDefective),
                        "crash: { nodes: [scheduler] }"),
                "but not since");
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void workMustReturnToItsRate(boolean isDefective) {
        assertBrokenOnlyIf(
                isDefective,
                run(
                        "poller: { class: Poller, isDefective: %s }, log: { class: Log }"
                                .formatted(isDefective),
                        "isolation: { nodes: [log] }"),
                "as before the faults");
    }

    enum Status {
        STORED,
        UNAVAILABLE
    }

    record Reply(boolean isStored, long size) {}

    /// Reports its errors as values. With the defect, it stays unavailable after a restart.
    @Entity
    static class Table extends NodeEntity {
        private final boolean isAvailable;
        private long size;

        Table(boolean isDefective) {
            isAvailable = !isDefective || !disk().get("started", false);
        }

        @Override
        protected void start() {
            disk().put("started", true);
            disk().sync();
        }

        public Object put(String form) {
            size++;
            return switch (form) {
                case "enum" -> isAvailable ? Status.STORED : Status.UNAVAILABLE;
                case "record" -> new Reply(isAvailable, size);
                case "code" -> isAvailable ? 200 : 503;
                case "text" -> isAvailable ? "OK" : "unavailable";
                case "number" -> isAvailable ? size : -1;
                case "poll" -> !isAvailable;
                default -> isAvailable;
            };
        }

        public void submit(Writer writer) {
            writer.acknowledge(isAvailable);
        }
    }

    @Entity
    static class Writer extends NodeEntity {
        private final String form;

        Writer(String form) {
            this.form = form;
        }

        @Override
        protected void start() {
            var table = all(Table.class).getFirst();
            every(
                    TICK,
                    () -> {
                        if (form.equals("reply")) {
                            table.submit(this);
                        } else {
                            invoke(Operation.WRITE, "x", "v", () -> table.put(form));
                        }
                    });
        }

        public void acknowledge(boolean isStored) {
            log("stored: " + isStored);
        }
    }

    private static Result runTable(String form, boolean isDefective) {
        return run(
                "writer: { class: Writer, form: %s }, table: { class: Table, isDefective: %s }"
                        .formatted(form, isDefective),
                "crash: { nodes: [table] }");
    }

    @ParameterizedTest
    @Tag("extended")
    @ValueSource(strings = {"boolean", "enum", "record", "code", "text", "number", "reply"})
    void anErrorThatIsReturnedAsAValueMustEnd(String form) {
        assertBrokenOnlyIf(true, runTable(form, true), "before the faults, but never since");
        assertBrokenOnlyIf(false, runTable(form, false), "");
    }

    @Test
    void aPollMayBecomeTrueDuringAFault() {
        assertBrokenOnlyIf(false, runTable("poll", true), "");
    }
}
