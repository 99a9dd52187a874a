package io.faultline.model.validation;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.Distribution;
import io.faultline.kernel.random.Normal;

/// A row of a table that is written under optimistic concurrency control: a write fails if another
/// one has succeeded since its client read the row.
@Entity
public class Row {

    private static final Distribution MESSAGE_LATENCY = new Normal(10e6, 2e6);

    private long version;
    private int writeAttempts;

    /// How long a message is on its way.
    static long sampleLatency() {
        return Math.abs(Math.round(MESSAGE_LATENCY.sample(Kronos.random("hop"))));
    }

    /// A client reads the row.
    public void read(Writer client) {
        Kronos.sleep(sampleLatency());
        client.change(version);
    }

    /// A client writes what it has changed.
    ///
    /// @param read the version that it has changed
    public void write(Writer client, long read) {
        writeAttempts++;
        boolean succeeds = read == version;
        version += succeeds ? 1 : 0;
        Kronos.sleep(sampleLatency());
        client.answered(succeeds);
    }

    /// How often clients have written, or tried to.
    int writeAttempts() {
        return writeAttempts;
    }
}
