package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.jvm.Job;
import io.faultline.scenario.jvm.Jvms;
import io.faultline.scenario.jvm.Running;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// A run that is made in another JVM.
class RunJobTest {

    private static final Jvms OTHERS =
            new Jvms(() ->
                    List.of(
                            "-XX:TieredStopAtLevel=1",
                            "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED"));

    private static Scenario scenario() {
        var text = Catalogue.load().find("three-regions");
        return new ScenarioParser(Judge.VOCABULARY).parse(text, Map.of()).drawn();
    }

    @Test
    void itsCourseIsThatOfARunHere() {
        var options = new Run.Options("as before", "");
        var watched = new ArrayList<Running>();
        var there = OTHERS.run(RunJob.of(scenario(), options), watched::add, _ -> true, _ -> false);
        var here = Run.remains(scenario(), options);

        assertThat(there.trace().entries()).isEqualTo(here.trace().entries());
        assertThat(there).usingRecursiveComparison().ignoringFields("trace").isEqualTo(here);
        assertThat(watched).hasSize(1);
    }

    /// Says which JVM does it.
    record Who() implements Job<Long> {

        @Override
        public Long run(Consumer<Running> watcher) {
            return ProcessHandle.current().pid();
        }
    }

    @Test
    void aJvmDoesOneJobAfterTheOtherUntilSomethingGoesOnInIt() {
        long first = OTHERS.run(new Who(), _ -> {}, _ -> false, _ -> false);
        long second = OTHERS.run(new Who(), _ -> {}, _ -> true, _ -> false);
        assertThat(second).isNotEqualTo(first);
        assertThat(OTHERS.run(new Who(), _ -> {}, _ -> true, _ -> false)).isEqualTo(second);
    }
}
