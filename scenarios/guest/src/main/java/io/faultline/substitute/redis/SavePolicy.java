package io.faultline.substitute.redis;

import com.github.fppt.jedismock.storage.OperationExecutorState;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/// Decides when the Redis substitute saves a snapshot, following Redis's default `save 3600 1 300
/// 100 60 10000`: after an hour and one change, five minutes and 100 changes, or a minute and
/// 10,000 changes.
final class SavePolicy {

    private final SnapshotFile file;
    private final AtomicLong unsavedChanges = new AtomicLong();
    private volatile long lastSaveEpochSeconds = Instant.now().getEpochSecond();
    private volatile boolean hasLastSaveFailed;

    SavePolicy(SnapshotFile file) {
        this.file = file;
    }

    void recordChange() {
        unsavedChanges.incrementAndGet();
    }

    /// In seconds since the epoch.
    long lastSaveEpochSeconds() {
        return lastSaveEpochSeconds;
    }

    /// Whether the last snapshot failed, after which Redis refuses writes.
    boolean hasLastSaveFailed() {
        return hasLastSaveFailed;
    }

    boolean isSaveDue() {
        long seconds = Instant.now().getEpochSecond() - lastSaveEpochSeconds;
        long count = unsavedChanges.get();
        return hasLastSaveFailed
                || seconds > 3600 && count >= 1
                || seconds > 300 && count >= 100
                || seconds > 60 && count >= 10_000;
    }

    /// @return whether it succeeded
    synchronized boolean save(OperationExecutorState state) {
        long saved = unsavedChanges.get();
        try {
            file.write(SnapshotFile.takeSnapshot(state));
            unsavedChanges.addAndGet(-saved);
            lastSaveEpochSeconds = Instant.now().getEpochSecond();
            hasLastSaveFailed = false;
            System.out.println("DB saved on disk");
        } catch (IOException e) {
            hasLastSaveFailed = true;
            System.err.println("Failed saving the DB: " + e.getMessage());
        }
        return !hasLastSaveFailed;
    }
}
