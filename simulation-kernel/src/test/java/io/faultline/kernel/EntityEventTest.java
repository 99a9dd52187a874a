package io.faultline.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

class EntityEventTest {

    private static final int EVENT_COUNT = 100;

    private final Simulation simulation = new Simulation(1);
    private final List<Integer> receivedNumbers = new ArrayList<>();

    @Test
    void eventsOfOneInstantRunInOrderWhetherTheyHaveAnEntityOrNot() {
        simulation.within(() -> {
            for (int i = 0; i < EVENT_COUNT; i++) {
                int number = i;
                var bell = new Bell(receivedNumbers);
                switch (number % 3) {
                    case 0 -> Kronos.after(1, () -> bell.ring(number));
                    case 1 ->
                            Kronos.after(
                                    1, () -> simulation.post(() -> receivedNumbers.add(number)));
                    default -> Kronos.timer(1, () -> bell.ring(number)).cancel();
                }
            }
        });

        simulation.run();

        assertThat(receivedNumbers)
                .isEqualTo(
                        IntStream.range(0, EVENT_COUNT).filter(i -> i % 3 != 2).boxed().toList());
    }

    @Test
    void aWovenEventBelongsToItsReceiver() {
        var bell = new Bell(receivedNumbers);
        var entities = new ArrayList<Object>();
        simulation.within(() -> bell.ring(1));
        simulation.hold(entity -> !entities.add(entity));

        simulation.run();

        assertThat(entities).containsExactly(bell);
    }

    @Entity
    static final class Bell {
        private final List<Integer> receivedNumbers;

        Bell(List<Integer> receivedNumbers) {
            this.receivedNumbers = receivedNumbers;
        }

        public void ring(int number) {
            receivedNumbers.add(number);
        }
    }
}
