package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.faultline.kernel.Simulation.Settings;
import io.faultline.kernel.entity.Blocking;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Events suspended by continuations and by threads do the same at the same times.
class SuspensionMechanismTest {

    record Said(String what) implements Observation {}

    /// Hands out what it has, and lets the others wait, but not for ever.
    @Entity
    static class Shop {
        private final Queue<Suspension> waiting = new ArrayDeque<>();
        private int stock;

        @Blocking
        public int buy(long patience) {
            Kronos.sleep(3);
            if (stock > 0) {
                return stock--;
            }
            var turn = Simulation.current("a shop").suspension("goods");
            waiting.add(turn);
            return (Integer) turn.await(patience).orElseThrow(SoldOut::new);
        }

        public void deliver(int n) {
            stock += n;
            for (var turn = waiting.poll(); turn != null; turn = waiting.poll()) {
                if (stock > 0 && turn.resume(stock)) {
                    stock--;
                }
            }
        }
    }

    static class SoldOut extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @Entity
    static class Buyer {
        private final String name;
        private final Shop shop;

        Buyer(String name, Shop shop) {
            this.name = name;
            this.shop = shop;
        }

        public void shop(int times) {
            var chance = Kronos.random("buyer/" + name);
            for (int i = 0; i < times; i++) {
                try {
                    Kronos.blockingSleep(chance.nextInt(20));
                    say("bought " + shop.buy(chance.nextInt(50)));
                } catch (SoldOut e) {
                    say("gave up");
                }
            }
        }

        private void say(String what) {
            Kronos.observe(new Said(what));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Simulation run(SuspensionMechanism mechanism) {
        var simulation = new Simulation(Settings.of(5), mechanism);
        simulation.within(() -> {
            var shop = new Shop();
            for (int i = 0; i < 20; i++) {
                new Buyer("b" + i, shop).shop(10);
            }
            Kronos.every(7, 11, () -> shop.deliver(2));
        });
        simulation.runUntil(new SimTime(600));
        return simulation;
    }

    @Test
    void bothGiveTheSameTraceAndTheSameEvents() {
        assumeTrue(
                SuspensionMechanism.CONTINUATIONS.isAvailable(),
                "continuations need --add-exports java.base/jdk.internal.vm=ALL-UNNAMED");
        var continuations = run(SuspensionMechanism.CONTINUATIONS);
        var threads = run(SuspensionMechanism.THREADS);
        assertThat(threads.trace().entries()).isEqualTo(continuations.trace().entries());
        assertThat(threads.fingerprint()).isEqualTo(continuations.fingerprint());
        assertThat(threads.eventHash()).isEqualTo(continuations.eventHash());
        assertThat(threads.executed()).isEqualTo(continuations.executed());
        assertThat(continuations.trace().all(Said.class).map(Said::what))
                .contains("gave up", "bought 1")
                .hasSizeGreaterThan(150);
    }

    /// In a JVM without the flag, as a user's tests may run.
    @Test
    void withoutTheFlagThreadsDoTheSame() throws Exception {
        var java =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-cp",
                                System.getProperty("java.class.path"),
                                WithoutFlag.class.getName())
                        .redirectErrorStream(true)
                        .start();
        var said = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said.strip())
                .isEqualTo("THREADS " + run(SuspensionMechanism.best()).fingerprint());
    }

    static class WithoutFlag {
        public static void main(String[] arguments) {
            var simulation = run(SuspensionMechanism.best());
            System.out.println(simulation.suspensionMechanism() + " " + simulation.fingerprint());
        }
    }

    @ParameterizedTest
    @MethodSource("available")
    void aSimulationSaysHowItSuspendsEvents(SuspensionMechanism mechanism) {
        var simulation = new Simulation(Settings.of(1), mechanism);
        assertThat(simulation.suspensionMechanism()).isEqualTo(mechanism);
        assertThat(mechanism.sentence())
                .contains(
                        mechanism == SuspensionMechanism.THREADS
                                ? "--add-exports"
                                : "continuations");
    }

    /// The build runs these tests both ways.
    @Test
    void theOptionOfTheJvmDecides() {
        var options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        assertThat(new Simulation(1).suspensionMechanism())
                .isEqualTo(
                        options.toString().contains("java.base/jdk.internal.vm")
                                ? SuspensionMechanism.CONTINUATIONS
                                : SuspensionMechanism.THREADS);
    }

    static Stream<SuspensionMechanism> available() {
        return Stream.of(SuspensionMechanism.values()).filter(SuspensionMechanism::isAvailable);
    }

    /// With all that waits in it, and with the stacks on which its events ran.
    @ParameterizedTest
    @MethodSource("available")
    @Timeout(60)
    void aRunThatNobodyRefersToIsForgotten(SuspensionMechanism mechanism) {
        var shops = IntStream.range(0, 50).mapToObj(_ -> shopOfARun(mechanism)).toList();
        while (!Thread.interrupted() && shops.stream().anyMatch(shop -> shop.get() != null)) {
            System.gc(); // A thread that has just been left may still be on its way to rest.
        }
        assertThat(shops).allMatch(shop -> shop.get() == null);
    }

    private static WeakReference<Shop> shopOfARun(SuspensionMechanism mechanism) {
        var simulation = new Simulation(Settings.of(1), mechanism);
        var shop = new Shop();
        simulation.within(() -> {
            new Buyer("patient", shop).shop(10);
            new Buyer("late", shop).shop(10);
        });
        simulation.runUntil(new SimTime(20));
        assertThat(simulation.suspensions()).isNotEmpty();
        return new WeakReference<>(shop);
    }

    /// The JVM itself refers to a thread for some time after it has ended.
    @Test
    void theThreadThatCarriedARunHasEndedAndDoesNotKeepIt() {
        var carriers = new ArrayDeque<Thread>();
        var run = carriedRun(carriers);
        assertThat(carriers.element().isAlive()).isFalse();
        System.gc();
        assertThat(run.get()).isNull();
        assertThat(carriers.element().getName()).isEqualTo("simulation");
    }

    private static WeakReference<Coroutines> carriedRun(Queue<Thread> carriers) {
        var run = SuspensionMechanism.CARRIERS.coroutines(Duration.ofSeconds(1));
        Thread carrier = run.runEventLoop(Thread::currentThread, () -> {});
        carriers.add(carrier);
        return new WeakReference<>(run);
    }

    /// Locks something, and waits if it is told to.
    @Entity
    static class Guard {
        private final Lock lock = new ReentrantLock();

        public void enter(boolean locked, long nanos) {
            if (!locked) {
                Kronos.blockingSleep(nanos);
                return;
            }
            synchronized (lock) {
                Kronos.blockingSleep(nanos);
            }
        }

        public void lock(long nanos) {
            lock.lock();
            Kronos.blockingSleep(nanos);
            lock.unlock();
        }

        @Override
        public String toString() {
            return "guard";
        }
    }

    /// A monitor that is held in some cases only, and so was not noticed before.
    @Test
    void anEventThatIsLockedOutBySuspendedOneEndsTheRun() {
        var simulation =
                new Simulation(Settings.of(1), SuspensionMechanism.THREADS, Duration.ofMillis(1));
        var guard = new Guard();
        simulation.within(() -> guard.enter(false, 1));
        simulation.run();
        simulation.within(() -> {
            guard.enter(true, 10);
            guard.enter(true, 5);
        });
        assertThatThrownBy(simulation::run)
                .isInstanceOf(SimulationException.class)
                .hasMessageContainingAll(
                        "in guard.enter(true, 5): ",
                        "the event is blocked on a monitor held by a suspended event:"
                                + " guard.enter(true, 10) waits for the end of its sleep since");
        assertThat(simulation.run().ending()).isEqualTo(Outcome.Ending.INTERRUPTED);
    }

    /// What a class initialiser runs cannot make use of the class.
    static class Early {
        static final Guard GUARD = new Guard();

        static {
            var simulation =
                    new Simulation(
                            Settings.of(1), SuspensionMechanism.THREADS, Duration.ofMillis(1));
            simulation.post(new Late());
            simulation.run();
        }
    }

    static class Late implements Runnable {
        @Override
        public void run() {
            Early.GUARD.lock(1);
        }
    }

    @Test
    void soDoesOneThatIsKeptOutByWhoeverRunsTheSimulation() {
        assertThatThrownBy(() -> Early.GUARD.lock(1))
                .isInstanceOf(ExceptionInInitializerError.class)
                .cause()
                .hasMessageContaining(
                        "the event is blocked on a class whose initialiser runs the simulation:");
        var simulation =
                new Simulation(Settings.of(1), SuspensionMechanism.THREADS, Duration.ofMillis(1));
        simulation.post(() -> {
            synchronized (Guard.class) {
                Kronos.stop();
            }
        });
        assertThatThrownBy(
                        () -> {
                            synchronized (Guard.class) {
                                simulation.run();
                            }
                        })
                .hasMessageContaining(
                        "the event is blocked on a monitor held by the code that runs the"
                                + " simulation:");
    }

    @Test
    void soDoesOneThatWaitsForALock() {
        var simulation =
                new Simulation(Settings.of(1), SuspensionMechanism.THREADS, Duration.ofMillis(1));
        var guard = new Guard();
        simulation.within(() -> {
            guard.lock(10);
            guard.lock(5);
        });
        assertThatThrownBy(simulation::run)
                .hasMessageContaining("the event is blocked on a lock held by a suspended event:");
    }

    @ParameterizedTest
    @MethodSource("available")
    void theCallerKeepsTheMonitorsThatItHolds(SuspensionMechanism mechanism) {
        var outer = new Object();
        var inner = new Object();
        var expected = run(mechanism).fingerprint();

        synchronized (outer) {
            synchronized (inner) {
                assertThat(run(mechanism).fingerprint()).isEqualTo(expected);
                assertThat(List.of(outer, inner)).allMatch(Thread::holdsLock);
            }
        }
        assertThat(List.of(outer, inner)).noneMatch(Thread::holdsLock);
    }

    @ParameterizedTest
    @MethodSource("available")
    void anExceptionThatNobodyCatchesEndsTheRun(SuspensionMechanism mechanism) {
        var simulation = new Simulation(Settings.of(1), mechanism);
        simulation.within(() -> Kronos.after(3, () -> new Victim().suffer()));
        assertThatThrownBy(simulation::run)
                .isInstanceOf(SimulationException.class)
                .hasMessageContaining("run failed at 0.000000008s in Victim.suffer()")
                .hasRootCauseMessage("out of luck");
    }

    @Entity
    static class Victim {
        public void suffer() {
            Kronos.blockingSleep(5);
            throw new IllegalStateException("out of luck");
        }
    }
}
