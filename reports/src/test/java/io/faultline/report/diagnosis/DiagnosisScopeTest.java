package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Story.p;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.QuorumBack;
import io.faultline.model.observation.Observed.QuorumGone;
import io.faultline.report.TraceBuilder;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Who says that something was not found says where it was looked for.
class DiagnosisScopeTest {

    private static final FaultInjected FAULT =
            TraceBuilder.injection(0, "message-loss", "", List.of(p(1)));

    private static Judgement checkNeverOccurs(String label, Story story) {
        var trace = story.trace();
        return Diagnosis.named(label)
                .orElseThrow()
                .never(label, List.of(), new History(trace, Story.circumstances(trace)));
    }

    @Test
    void aRunWithoutFaultsIsCheckedThroughout() {
        assertThat(List.of("recovery-livelock", "starvation", "slow", "flapping", "quorum-loss"))
                .allSatisfy(label ->
                        assertThat(checkNeverOccurs(label, Story.of(3)).finding())
                                .isEqualTo("not found"));
    }

    @Test
    void livelockStarvationAndSlownessAreCheckedOnlyAfterTheLastFault() {
        var story = Story.of(3).at(400, FAULT).at(900, new FaultHealed(0, "message-loss", 1));
        assertThat(List.of("recovery-livelock", "starvation", "slow"))
                .allSatisfy(label ->
                        assertThat(checkNeverOccurs(label, story).finding())
                                .isEqualTo(
                                        "not found; checked from the last disturbance at"
                                                + " 0.900s"));
    }

    @Test
    void recoveryLivelockIsCheckedOnlyWhileAMajorityIsUp() {
        var story =
                Story.of(3)
                        .at(400, FAULT)
                        .at(900, new FaultHealed(0, "message-loss", 1))
                        .at(2000, new QuorumGone(1, 2))
                        .at(3000, new QuorumBack(2, 2));
        assertThat(checkNeverOccurs("recovery-livelock", story).finding())
                .isEqualTo(
                        "not found; checked from 0.900s to 2.000s, 3.000s to 10.000s, when no fault"
                                + " was active and a majority was up");
    }

    @Test
    void whileAFaultLastsOnlyLiveShardsAreCheckedForFlapping() {
        var story =
                Story.of(3)
                        .at(400, FAULT, new PartitionDown(p(1), DownCause.CRASHED))
                        .at(900, new PartitionUp(p(1)), new FaultHealed(0, "message-loss", 1));
        assertThat(checkNeverOccurs("flapping", story).finding())
                .isEqualTo(
                        "not found; checked live shards throughout, and all shards after the last"
                                + " disturbance at 0.900s");
    }

    @Test
    void aDiagnosisThatCouldNotBeCheckedIsInconclusive() {
        var faulty =
                Story.of(3).at(400, FAULT).at(Story.END, new FaultHealed(0, "message-loss", 1));
        var lost = Story.of(3).at(400, FAULT, new QuorumGone(1, 2));
        assertThat(
                        List.of(
                                checkNeverOccurs("recovery-livelock", faulty),
                                checkNeverOccurs("slow", faulty),
                                checkNeverOccurs("starvation", lost),
                                checkNeverOccurs("metastable", Story.of(3).at(400, FAULT))))
                .allSatisfy(judgement -> {
                    assertThat(judgement.answer()).isEqualTo(Answer.INCONCLUSIVE);
                    assertThat(judgement.isVacuous()).isTrue();
                    assertThat(judgement.finding()).startsWith("not checked because ");
                });
    }
}
