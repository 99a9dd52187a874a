import static java.nio.charset.StandardCharsets.UTF_8;

import io.faultline.client.Queue;

import java.io.File;
import java.io.IOException;
import java.time.Duration;

/// Adds jobs to a `QueueFile` on one thread, and takes them on another.
class Spool {

    private static final File FILE = new File("jobs.queue");

    private static final class Tape1 implements Queue {

        private final com.squareup.tape.QueueFile file;

        Tape1() throws IOException {
            file = new com.squareup.tape.QueueFile(FILE);
        }

        @Override
        public synchronized void put(String job) throws IOException {
            file.add(job.getBytes(UTF_8));
        }

        @Override
        public synchronized String take() throws IOException {
            if (file.isEmpty()) {
                return "";
            }
            var job = file.peek();
            file.remove();
            return new String(job, UTF_8);
        }
    }

    private static final class Tape2 implements Queue {

        private final com.squareup.tape2.QueueFile file;

        Tape2() throws IOException {
            file = new com.squareup.tape2.QueueFile.Builder(FILE).build();
        }

        @Override
        public synchronized void put(String job) throws IOException {
            file.add(job.getBytes(UTF_8));
        }

        @Override
        public synchronized String take() throws IOException {
            if (file.isEmpty()) {
                return "";
            }
            var job = file.peek();
            file.remove();
            return new String(job, UTF_8);
        }
    }

    private static void fill(Queue queue) {
        try {
            Queue.fill("jobs", Duration.ofMillis(400), queue);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// @param args the major version of Tape; each has its own package
    public static void main(String... args) throws IOException, InterruptedException {
        Queue queue = args[0].equals("1") ? new Tape1() : new Tape2();
        Thread.ofPlatform().daemon().start(() -> fill(queue));
        Queue.drain("jobs", Duration.ofMillis(500), queue);
    }
}
