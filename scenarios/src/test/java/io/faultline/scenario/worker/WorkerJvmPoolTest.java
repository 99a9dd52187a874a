package io.faultline.scenario.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Progress;
import io.faultline.kernel.SimTime;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// A JVM that does jobs may end at any time.
class WorkerJvmPoolTest {

    /// Ends its JVM in the middle.
    private record Fatal(int code) implements WorkerJob<String> {

        @Override
        public String run(Consumer<SimulationHandle> watcher) {
            watcher.accept(new Begun());
            System.err.println("a last line");
            Runtime.getRuntime().halt(code);
            return "";
        }
    }

    private record Endless() implements WorkerJob<String> {

        @Override
        public String run(Consumer<SimulationHandle> watcher) {
            watcher.accept(new Begun());
            return new CompletableFuture<String>().join();
        }
    }

    /// Says how many such jobs its JVM has done.
    private record Counting() implements WorkerJob<Integer> {

        private static int completedJobs;

        @Override
        public Integer run(Consumer<SimulationHandle> watcher) {
            return ++completedJobs;
        }
    }

    /// Spends its JVM the second time.
    private record Wearing() implements WorkerJob<Integer> {

        @Override
        public Integer run(Consumer<SimulationHandle> watcher) {
            return new Counting().run(watcher);
        }

        @Override
        public boolean requiresJvmReplacement() {
            return Counting.completedJobs == 2;
        }
    }

    /// Can finish only as the first job of a JVM.
    private record Demanding() implements WorkerJob<Integer> {

        @Override
        public Integer run(Consumer<SimulationHandle> watcher) {
            if (Counting.completedJobs > 0) {
                throw new TaintedJvmException();
            }
            return new Counting().run(watcher);
        }
    }

    /// Starts a second simulation after the first was interrupted, and says whether that one is
    /// too.
    private record Repeating() implements WorkerJob<Boolean> {

        @Override
        public Boolean run(Consumer<SimulationHandle> watcher) {
            var first = new Interruptible(new CompletableFuture<>());
            watcher.accept(first);
            first.interrupted().join();
            var second = new Interruptible(new CompletableFuture<>());
            watcher.accept(second);
            return second.interrupted().isDone();
        }
    }

    private record Interruptible(CompletableFuture<Boolean> interrupted)
            implements SimulationHandle {

        @Override
        public Progress progress() {
            return new Begun().progress();
        }

        @Override
        public void interrupt() {
            interrupted.complete(true);
        }
    }

    private record Begun() implements SimulationHandle {

        @Override
        public Progress progress() {
            return new Progress(new SimTime(0), 0, 0, 0);
        }

        @Override
        public void interrupt() {}
    }

    @Test
    void theCallerGetsTheExitCodeAndLastOutputOfALostJvm() {
        var simulations = new ArrayList<SimulationHandle>();
        var jvms = new WorkerJvmPool(() -> JvmCommand.of(List.of("-XX:TieredStopAtLevel=1")));
        assertThatThrownBy(() -> jvms.run(new Fatal(3), simulations::add, _ -> true, _ -> false))
                .isInstanceOf(LostJvmException.class)
                .hasMessageContainingAll("exited with code 3", "a last line");
        assertThat(simulations).hasSize(1);
        simulations.getFirst().interrupt(); // It is over, so nothing is to be done.
    }

    @Test
    void aJobThatRunsOutOfMemoryInAReusedJvmIsRetriedInAFreshJvm() {
        var jvms = new WorkerJvmPool(() -> JvmCommand.of(List.of("-XX:TieredStopAtLevel=1")));
        assertThat(runCountingJob(jvms, false)).isEqualTo(1);
        assertThat(runCountingJob(jvms, false)).isEqualTo(2);
        assertThat(runCountingJob(jvms, true)).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aJobThatIgnoresAnInterruptIsKilled() {
        var jvms = new WorkerJvmPool(() -> JvmCommand.of(List.of("-XX:TieredStopAtLevel=1")));
        assertThatThrownBy(() ->
                        jvms.run(new Endless(), SimulationHandle::interrupt, _ -> true, _ -> false))
                .isInstanceOf(AbandonedJobException.class);
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aJobThatRejectsAReusedJvmIsRetriedInAFreshJvm() {
        var jvms = new WorkerJvmPool(() -> JvmCommand.of(List.of("-XX:TieredStopAtLevel=1")));
        runCountingJob(jvms, false);
        int done = jvms.run(new Demanding(), _ -> {}, _ -> true, _ -> false);
        assertThat(done).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void anInterruptAlsoReachesARerunOfTheSimulation() {
        var jvms = new WorkerJvmPool(() -> JvmCommand.of(List.of("-XX:TieredStopAtLevel=1")));
        boolean isInterrupted =
                jvms.run(new Repeating(), SimulationHandle::interrupt, _ -> true, _ -> false);
        assertThat(isInterrupted).isTrue();
    }

    private static int runCountingJob(WorkerJvmPool jvms, boolean isShort) {
        return jvms.run(new Counting(), _ -> {}, _ -> true, _ -> isShort);
    }

    @Test
    @Tag("slow")
    @Tag("programs")
    void aWornOutJvmIsReplacedWithAFreshOne() {
        var jvms = new WorkerJvmPool(() -> JvmCommand.of(List.of("-XX:TieredStopAtLevel=1")));
        var counts = new ArrayList<Integer>();
        for (int i = 0; i < 3; i++) {
            counts.add(jvms.run(new Wearing(), _ -> {}, _ -> true, _ -> false));
        }
        assertThat(counts).containsExactly(1, 2, 1);
    }
}
