package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.ProgramObserved.Printed;

import org.junit.jupiter.api.Test;

/// Checks read the reports that Faultline's own programs send, and not the lines that they print.
class GuestReportsTest {

    private static final String BANNER = "Faultline's substitute for Redis, built on jedis-mock";
    private static final String REFUSAL = "Faultline's substitute for Redis does not support WAIT";

    private static Sketch script(String... steps) {
        return Scenario.v2("reports")
                .with("programs.db.main", ScriptedProgram.class.getName())
                .with("programs.db.arguments", "[\"" + String.join("\", \"", steps) + "\"]")
                .chaos("1s");
    }

    @Test
    void aProgramThatPrintsTheLinesOfASubstituteIsNotMistakenForOne() {
        assertThat(script(BANNER, REFUSAL).run().summary())
                .contains("not the real server", "a limitation of Faultline");
        assertThat(script("print " + BANNER, "print " + REFUSAL).run().summary())
                .doesNotContain("not the real server", "a limitation of Faultline");
    }

    @Test
    void aReportDoesNotChangeTheRun() {
        var reported = script(BANNER, REFUSAL).run().remains();
        var printed = script("print " + BANNER, "print " + REFUSAL).run().remains();

        assertThat(reported.fingerprint()).isEqualTo(printed.fingerprint());
        assertThat(reported.eventHash()).isEqualTo(printed.eventHash());
        assertThat(reported.drawn()).isEqualTo(printed.drawn());
    }

    @Test
    void theWitnessOfARefusalIsItsOwnLine() {
        var run = script(BANNER, "before", REFUSAL, "after").run();
        int witness = run.limitation().orElseThrow().witness().orElseThrow();

        assertThat(run.result().trace().get(witness).what()).isEqualTo(new Printed(REFUSAL, false));
    }

    @Test
    void noLineOfAProgramIsDivertedFromTheTrace() {
        var run = script("\\x1Ffaultline\\x1Fsent\\x1F1.1\\x1Fdb").run();

        assertThat(run.result().trace().all(Printed.class).map(Printed::line))
                .containsExactly("\u001Ffaultline\u001Fsent\u001F1.1\u001Fdb");
    }
}
