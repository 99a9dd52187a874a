package io.faultline.model.runtime.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.linux.Disk;

import org.junit.jupiter.api.Test;

/// A journal that is used out of order ends the run, instead of losing the wrong changes.
class JournalInvariantsTest {
    private static final Disk.Inode FILE = new Disk.Inode(1, 2);

    private final MetadataLog journal = new MetadataLog(FileSystemModel.LINUX, _ -> {});

    @Test
    void anEntryCannotBeOlderThanTheOneBeforeIt() {
        journal.addResize(5, FILE);
        journal.addResize(5, FILE);

        assertThatThrownBy(() -> journal.addResize(4, FILE)).hasMessageContaining("order of time");
    }

    @Test
    void anFsyncCannotCoverAFutureChange() {
        long order = journal.addResize(5, FILE);
        journal.synced(FILE, Disk.SyncMode.FULL, order);

        assertThatThrownBy(() -> journal.synced(FILE, Disk.SyncMode.FULL, order + 1))
                .hasMessageContaining("changes that have happened");
    }
}
