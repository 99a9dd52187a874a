package io.faultline.kernel.entity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.Trace;

import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// What collections, debuggers and the kernel itself ask of an entity is answered at once, also
/// where the answer takes methods that are events.
class AnswerTest {

    /// Written as code generators do it: every field by its getter.
    @Entity
    static class Account implements Comparable<Account> {
        private final String owner;

        Account(String owner) {
            this.owner = owner;
        }

        @Blocking
        public String getOwner() {
            return owner;
        }

        @Override
        public String toString() {
            return "Account(" + this.getOwner() + ")";
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Account account && getOwner().equals(account.getOwner());
        }

        @Override
        public int hashCode() {
            return getOwner().hashCode();
        }

        @Override
        public int compareTo(Account other) {
            return getOwner().compareTo(other.getOwner());
        }

        public void collect(Account other) {
            Said.say(new HashSet<>(Set.of(this, other)).contains(new Account(owner)));
            Said.say(new TreeSet<>(Set.of(this, other)));
            Said.say("asked " + other.getOwner());
        }

        public void fail(Account because) {
            throw new IllegalStateException("no money");
        }
    }

    private final Simulation simulation = new Simulation(1);

    @Test
    void toStringAndEqualsOfAnEntityWorkOutsideAnEventAndOutsideARun() {
        var ann = new Account("ann");
        assertThat(ann).hasToString("Account(ann)").isEqualTo(new Account("ann"));
        simulation.within(() -> assertThat(ann).hasToString("Account(ann)"));
        assertThat(simulation.pending()).isZero();
        assertThatThrownBy(ann::getOwner)
                .hasMessageStartingWith("Account(ann).getOwner() requires");
    }

    @Test
    void objectMethodsOfAnEntityPostNoEventsWhenCalledInAnEvent() {
        simulation.within(() -> new Account("bob").collect(new Account("ann")));
        simulation.run();
        assertThat(Said.in(simulation))
                .containsExactly("true", "[Account(ann), Account(bob)]", "asked ann");
        assertThat(simulation.trace().stream().map(Trace.Entry::index)).containsExactly(0, 1, 2);
        assertThat(simulation.trace().stream().map(Trace.Entry::actor))
                .containsOnly("Account(bob)");
        assertThat(simulation.executed()).isEqualTo(3); // one event, one question, its answer
    }

    @Test
    void aFailureMessageNamesEntitiesByTheirToString() {
        simulation.within(() -> new Account("bob").fail(new Account("ann")));
        assertThatThrownBy(simulation::run)
                .hasMessageContaining("in Account(bob).fail(Account(ann)): ")
                .hasMessageContaining("no money");
    }

    /// No entity, so nothing is woven that would say what its `toString` is for.
    abstract static class Named {
        public abstract String name();

        @Override
        public String toString() {
            return name();
        }
    }

    @Entity
    static class Node extends Named {
        @Override
        @Blocking
        public String name() {
            return "n1";
        }

        public void start() {
            Said.say("started");
        }
    }

    @Test
    void aToStringInheritedFromANonEntityNamesTheActorWithoutExtraEvents() {
        simulation.within(() -> new Node().start());
        simulation.run();
        assertThat(simulation.trace().get(0).actor()).isEqualTo("n1");
        assertThat(simulation.executed()).isEqualTo(1);
    }

    @Entity
    static class Broken {
        private String name;

        public void fail() {
            throw new IllegalStateException("the real failure");
        }

        @Override
        public String toString() {
            return name.strip();
        }
    }

    @Test
    void aFailingToStringDoesNotHideTheOriginalFailure() {
        simulation.within(() -> new Broken().fail());
        assertThatThrownBy(simulation::run)
                .hasMessageContaining("in Broken.fail(): ")
                .hasRootCauseMessage("the real failure");
    }

    @Entity
    static class Sleepy {
        public void speak() {
            Said.say("" + this);
        }

        @Override
        public String toString() {
            return "after " + rest();
        }

        private int rest() {
            Kronos.blockingSleep(1);
            return 1;
        }
    }

    @Test
    void waitingInsideToStringFailsTheRun() {
        simulation.within(() -> new Sleepy().speak());
        assertThatThrownBy(simulation::run)
                .hasRootCauseMessage(
                        "Sleepy.speak() cannot wait for the end of its sleep in toString, equals,"
                                + " hashCode or compareTo, which must return immediately");
    }
}
