import io.faultline.kernel.Observation;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;

class Heartbeats {
    static final long MS = 1_000_000;

    record Heard(int beat) implements Observation {}

    record Suspected(int lastBeat) implements Observation {}

    @Entity
    static class Node {
        public void beat(Monitor monitor, int number) {
            long latency = Kronos.random("network").nextInt(50) * MS;
            Kronos.after(latency, () -> monitor.receive(number));
            if (number < 3) { // the node crashes after its third heartbeat
                Kronos.after(1000 * MS, () -> this.beat(monitor, number + 1));
            }
        }
    }

    @Entity
    static class Monitor {
        private int last;

        public void receive(int number) {
            last = number;
            Kronos.observe(new Heard(number));
            Kronos.after(5000 * MS, () -> this.check(number));
        }

        public void check(int number) {
            if (last == number) {
                Kronos.observe(new Suspected(last));
            }
        }
    }

    public static void main(String[] args) {
        var simulation = new Simulation(42); // the seed
        simulation.within(() -> new Node().beat(new Monitor(), 1));
        simulation.run();
        simulation.trace().forEach(IO::println);
    }
}
