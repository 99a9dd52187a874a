package io.faultline.scenario.judge;

import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.WRITE;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.entity.CallTimeoutException;
import io.faultline.model.entity.NodeEntity;
import io.faultline.model.entity.NodeTimer;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Entities with defects that show only after they have been disturbed.
@SuppressWarnings("PMD.MissingStaticMethodInNonInstantiatableClass") // Scenarios name its classes.
final class FragileEntities {

    private static final Duration DISTURBANCE = Duration.ofSeconds(2);

    private FragileEntities() {}

    enum Defect {
        NONE,
        FAILING,
        HALF_FAILING,
        HANGING,
        EXITING
    }

    /// Has its defect for ever once it has restarted, or has had no request for a while.
    @Entity
    static class Server extends NodeEntity {
        private final Defect defect;
        private Duration lastRequest = Duration.ZERO;
        private boolean isDisturbed;
        private int requests;

        Server(Defect defect) {
            this.defect = defect;
        }

        @Override
        protected void start() {
            isDisturbed = greetClient() > 1;
            every(
                    Duration.ofSeconds(1),
                    () -> {
                        if (isDisturbed && defect == Defect.EXITING) {
                            exit("disturbed");
                        }
                    });
        }

        /// Even a negligible loss of messages can hit one of the greetings of a crash loop.
        private int greetClient() {
            var client = all(Client.class).getFirst();
            try {
                return client.greet();
            } catch (CallTimeoutException _) {
                return client.greet();
            }
        }

        public String write(String value) {
            isDisturbed |= uptime().minus(lastRequest).compareTo(DISTURBANCE) >= 0;
            lastRequest = uptime();
            boolean fails =
                    defect == Defect.FAILING
                            || defect == Defect.HALF_FAILING && ++requests % 2 == 0;
            if (isDisturbed && fails) {
                throw new CallTimeoutException("no connection");
            }
            if (isDisturbed && defect == Defect.HANGING) {
                sleep(Duration.ofMinutes(1));
            }
            disk().put("x", value);
            disk().sync();
            return value;
        }

        public String read() {
            return disk().get("x", null);
        }
    }

    /// Writes five times a second. It also counts the starts of the server.
    @Entity
    static class Client extends NodeEntity {
        private final boolean records;
        private final int patience;
        private int greetings;

        /// @param records whether its calls are in the history
        /// @param patience after how many failures it gives up
        Client(boolean records, int patience) {
            this.records = records;
            this.patience = patience;
        }

        public int greet() {
            return ++greetings;
        }

        @Override
        protected void start() {
            var server = all(Server.class).getFirst();
            int failures = 0;
            while (failures < patience) {
                sleep(Duration.ofMillis(200));
                failures += write(server, uniqueId()) ? 0 : 1;
            }
        }

        private boolean write(Server server, String value) {
            if (records) {
                return invoke(WRITE, "x", value, () -> server.write(value))
                        && invoke(READ, "x", server::read);
            }
            try {
                return server.write(value) != null;
            } catch (CallTimeoutException _) {
                return false;
            }
        }
    }

    /// What a worker does when it is evicted.
    enum Eviction {
        EXITS,
        CHANGES_ROLE,
        FALLS_SILENT
    }

    /// Sends heartbeats, except while it adopts the data of an evicted worker.
    @Entity
    static class Worker extends NodeEntity {
        private final Duration adoption;
        private final Eviction eviction;
        private NodeTimer heartbeats;

        Worker(Duration adoption, Eviction eviction) {
            this.adoption = adoption;
            this.eviction = eviction;
        }

        @Override
        protected void start() {
            become("serving");
            var monitor = all(Monitor.class).getFirst();
            heartbeats = every(Duration.ofMillis(250), () -> monitor.beat(this));
        }

        public void adopt() {
            work(adoption);
        }

        public void evict() {
            switch (eviction) {
                case EXITS -> exit("evicted");
                case CHANGES_ROLE -> become("evicted");
                case FALLS_SILENT -> heartbeats.cancel();
            }
        }
    }

    /// Evicts each worker at its first silence, and gives its data to the next one.
    @Entity
    static class Monitor extends NodeEntity {
        private final NavigableMap<Worker, NodeTimer> deadlines = new TreeMap<>();
        private final Set<Worker> evicted = new TreeSet<>();

        public void beat(Worker worker) {
            if (evicted.contains(worker)) {
                return;
            }
            var earlier = deadlines.put(worker, after(Duration.ofSeconds(1), () -> expire(worker)));
            if (earlier != null) {
                earlier.cancel();
            }
        }

        private void expire(Worker silent) {
            deadlines.remove(silent);
            evicted.add(silent);
            silent.evict();
            var heir = deadlines.higherKey(silent);
            if (heir != null) {
                heir.adopt();
            }
        }
    }

    /// Uses its disk, its clock and its processor, but talks to no other entity.
    @Entity
    static class Bystander extends NodeEntity {

        @Override
        protected void start() {
            every(Duration.ofMillis(500), this::save);
        }

        private void save() {
            work(Duration.ofMillis(1));
            try {
                disk().put("time", now().toString());
                disk().sync();
            } catch (UncheckedIOException _) {
                // The next attempt stores it.
            }
        }
    }
}
