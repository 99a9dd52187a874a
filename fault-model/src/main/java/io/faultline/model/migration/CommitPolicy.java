package io.faultline.model.migration;

import io.faultline.model.Definition;

/// The protocol by which shards transfer ownership of a bucket, which determines how the owner
/// handles a timeout.
public enum CommitPolicy {
    /// Mohan, Lindsay and Obermarck, *Transaction management in the R\* distributed database
    /// management system*, ACM TODS 1986.
    @Definition(
            "two-phase commit: the owner releases the bucket once all participants have voted yes,"
                + " and repeats its decision until all have applied it. A migration that it has no"
                + " record of is presumed aborted")
    PRESUMED_ABORT,
    @Definition(
            "one phase: the owner releases the bucket, sends it, and takes it back if no response"
                    + " arrives in time")
    RESTORE_ON_TIMEOUT
}
