import io.faultline.client.Entries;

import org.h2.mvstore.MVStore;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Keeps entries in an MVStore, and acknowledges each when it is committed and synced.
class Journal {

    private final MVStore store = MVStore.open("journal.mv.db");
    private final Map<String, Boolean> entries = store.openMap("entries");

    private synchronized void add(String entry) {
        entries.put(entry, true);
        store.commit();
        store.sync();
    }

    private synchronized List<String> list() {
        return List.copyOf(entries.keySet());
    }

    private void verifyRegularly() {
        try {
            while (true) {
                Entries.verify(List.of("journal"), _ -> list());
                Thread.sleep(Duration.ofSeconds(10));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public static void main(String... args) throws InterruptedException {
        var journal = new Journal();
        Thread.ofPlatform().daemon().start(journal::verifyRegularly);
        Entries.write(Duration.ofMillis(500), journal::add);
    }
}
