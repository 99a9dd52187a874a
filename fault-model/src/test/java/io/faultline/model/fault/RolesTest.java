package io.faultline.model.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.PortClosed;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.model.observation.ProgramObserved.ProgramExited;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Optional;

/// By what it is known which program plays a role.
class RolesTest {

    private static final Optional<Integer> PORT = Optional.of(2888);

    private static RoleRule rule(Optional<Integer> port, String... lines) {
        return new RoleRule(
                port,
                Optional.of(lines).filter(it -> it.length > 0).map(it -> it[0]),
                Optional.of(lines).filter(it -> it.length > 1).map(it -> it[1]));
    }

    /// Whether `zk1` leads after it has shown something.
    private static boolean isLeaderAfter(RoleRule rule, Observed... shown) {
        var cast = new Roles(Map.of("leader", rule)).new Cast();
        for (var what : shown) {
            cast.observe(new Trace.Entry(0, SimTime.ZERO, "zk1", what, Trace.NO_CAUSE));
        }
        assertThat(cast.hasRole("leader", "zk2")).isFalse();
        return cast.hasRole("leader", "zk1");
    }

    private static Printed printedLine(String text) {
        return new Printed(text, false);
    }

    @Test
    void aProgramHasARoleWhileItsPortIsOpen() {
        var rule = rule(PORT);
        assertThat(isLeaderAfter(rule, new PortOpened(2181))).isFalse();
        assertThat(isLeaderAfter(rule, new PortOpened(2888))).isTrue();
        assertThat(isLeaderAfter(rule, new PortOpened(2888), new PortClosed(2888))).isFalse();
    }

    @Test
    void aProgramHasARoleFromTheStartLogLineUntilTheEndLogLine() {
        var rule = rule(Optional.empty(), "/^I lead/", "I follow");
        assertThat(isLeaderAfter(rule, printedLine("Do I lead?"))).isFalse();
        assertThat(isLeaderAfter(rule, printedLine("I lead now"), printedLine("still"))).isTrue();
        assertThat(isLeaderAfter(rule, printedLine("I lead now"), printedLine("I follow")))
                .isFalse();
    }

    @Test
    void aRuleWithAPortAndALogLineRequiresBoth() {
        var rule = rule(PORT, "lead");
        assertThat(isLeaderAfter(rule, new PortOpened(2888))).isFalse();
        assertThat(isLeaderAfter(rule, printedLine("lead"))).isFalse();
        assertThat(isLeaderAfter(rule, printedLine("lead"), new PortOpened(2888))).isTrue();
    }

    @Test
    void aProgramLosesItsRoleWhenItExitsOrCrashes() {
        var rule = rule(PORT);
        assertThat(isLeaderAfter(rule, new PortOpened(2888), new ProgramExited(0))).isFalse();
        assertThat(isLeaderAfter(rule, new PortOpened(2888), new NodeCrashed(new NodeId("zk1"))))
                .isFalse();
        assertThat(isLeaderAfter(rule, new PortOpened(2888), new NodeCrashed(new NodeId("zk2"))))
                .isTrue();
    }

    @Test
    void anEmptyOrInvalidRoleRuleIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rule(Optional.empty()))
                .withMessage(
                        "a role must set listensOn (a port) or printed (a line of output) to"
                                + " identify its programs");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rule(Optional.of(70_000)))
                .withMessage("listensOn must be a port from 1 to 65535; got 70000");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rule(PORT, "/(/"))
                .withMessage("'/(/' is not a valid regular expression: Unclosed group");
    }
}
