package io.faultline.driver;

import io.faultline.jdk.GuestReport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lists the items of one server during the load while an acknowledged write is missing, and
/// reports when each appears. The lists are not part of the history, because a missing write may
/// only be late.
final class VisibilityWatch {

    /// Lists become rarer as writes get later, which keeps the relative error to this share.
    private static final int LISTS_PER_DELAY = 8;

    /// A slow list must not become a load of its own.
    private static final int PAUSES_PER_LIST = 4;

    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

    /// Reads the client's ids from the list or from its copy.
    @FunctionalInterface
    interface Place {
        List<String> read() throws RequestException, InterruptedException;
    }

    private final Place place;
    private final boolean isCopy;

    private final String server;
    private final Duration minPause;
    private final Set<String> seen = new HashSet<>();

    /// The times of the acknowledgements, in order.
    private final Map<String, Long> missing = new LinkedHashMap<>();

    VisibilityWatch(Place place, boolean isCopy, String server, Duration minPause) {
        this.place = place;
        this.isCopy = isCopy;

        this.server = server;
        this.minPause = minPause;
    }

    synchronized void onAcknowledged(String id) {
        if (!seen.contains(id)) {
            missing.put(id, System.nanoTime());
        }
    }

    /// Returns when the final reads begin.
    void watch() throws InterruptedException {
        while (!RunPhase.VERIFY.hasBegun()) {
            long began = System.nanoTime();
            if (isAnyMissing()) {
                tryList(began);
            }
            long pause =
                    Math.max(
                            PAUSES_PER_LIST * (System.nanoTime() - began),
                            medianDelayNanos() / LISTS_PER_DELAY);
            Thread.sleep(
                    Duration.ofNanos(Math.clamp(pause, minPause.toNanos(), MAX_PAUSE.toNanos())));
        }
    }

    private void tryList(long began) throws InterruptedException {
        try {
            var listed = place.read();
            long took = Math.max(0, System.nanoTime() - began);
            new GuestReport.WritesListed(isCopy, server, took, newIdsIn(listed)).send();
        } catch (RequestException _) {
            // A later list will have the writes.
        }
    }

    private synchronized boolean isAnyMissing() {
        return !missing.isEmpty();
    }

    private synchronized List<String> newIdsIn(List<String> listed) {
        var added = new ArrayList<String>();
        for (var id : listed) {
            if (seen.add(id)) {
                missing.remove(id);
                added.add(id);
            }
        }
        return added;
    }

    private synchronized long medianDelayNanos() {
        return missing.isEmpty()
                ? 0
                : System.nanoTime() - List.copyOf(missing.values()).get(missing.size() / 2);
    }
}
