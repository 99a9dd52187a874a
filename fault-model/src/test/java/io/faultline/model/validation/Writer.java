package io.faultline.model.validation;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Backoff;

/// A client that wants to change a row once, and tries until it has.
@Entity
public class Writer {

    private final Row row;
    private final Backoff backoff;
    private int failedAttempts;

    Writer(Row row, Backoff backoff) {
        this.row = row;
        this.backoff = backoff;
    }

    /// Reads what it will change.
    public void begin() {
        Kronos.sleep(Row.sampleLatency());
        row.read(this);
    }

    /// Writes what it has changed.
    public void change(long version) {
        Kronos.sleep(Row.sampleLatency());
        row.write(this, version);
    }

    /// Tries again if it has to, after a wait.
    public void answered(boolean succeeded) {
        if (!succeeded) {
            var wait = backoff.after(++failedAttempts);
            Kronos.sleep(backoff.jitter().vary(wait, Kronos.random("backoff")).toNanos());
            this.begin();
        }
    }
}
