package io.faultline.model.runtime.disk;

import io.faultline.kernel.random.RandomStream;

/// What one power failure has decided for the whole disk.
///
/// @param losesAll whether everything unsynced is lost
/// @param firstLost the order of the first change that the [MetadataLog] has lost. No later change
///   to the length of a file survives, because these reach the disk through the same log.
record PowerFailure(FileSystemModel model, RandomStream random, boolean losesAll, long firstLost) {

    /// An order that no change reaches.
    static final long NOTHING_LOST = Long.MAX_VALUE;

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
