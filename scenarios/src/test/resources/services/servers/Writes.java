import java.util.ArrayList;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/// Four clients store new ids for some seconds. Then it reads all ids, and counts the acknowledged
/// ones that are missing.
abstract class Writes {
    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    private final AtomicInteger ids = new AtomicInteger();

    abstract void store(int id) throws Exception;

    abstract Set<Integer> stored() throws Exception;

    final void run(String seconds) throws InterruptedException {
        long end = System.nanoTime() + Long.parseLong(seconds) * 1_000_000_000L;
        var clients = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            clients.add(new Thread(() -> writeUntil(end)));
            clients.getLast().start();
        }
        for (var client : clients) {
            client.join();
        }
        while (true) {
            try {
                var lost = new TreeSet<>(acknowledged);
                lost.removeAll(stored());
                System.out.println("acknowledged " + acknowledged.size());
                System.out.println("lost " + lost.size());
                return;
            } catch (Exception e) {
                System.out.println("cannot read: " + e);
                Thread.sleep(500);
            }
        }
    }

    private void writeUntil(long end) {
        while (System.nanoTime() < end) {
            try {
                Thread.sleep(200);
                int id = ids.incrementAndGet();
                store(id);
                acknowledged.add(id);
            } catch (Exception e) {
                System.out.println("cannot write: " + e);
            }
        }
    }
}
