package io.faultline.model.runtime.net;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.history.AttemptSeries;
import io.faultline.model.history.AttemptSeries.Outcome;

/// Times the attempts on one connection, at the end that opened it. An attempt lasts from the first
/// write after a response until the first byte of the next response. The first one includes the
/// handshake.
final class AttemptTimer {

    /// A message that the caller follows with `close` this soon expects no response.
    private static final long ONE_WAY_CLOSE_NANOS = 1_000_000;

    private static final int NONE = -1;

    private final AttemptSeries series;
    private int pendingAttempt;
    private int abandonedAttempt = NONE;
    private long sentAt = Kronos.currentTime();
    private long handshakeNanos;

    /// The handshake begins.
    AttemptTimer(AttemptSeries series) {
        this.series = series;
        pendingAttempt = series.begin(sentAt);
    }

    void onConnect() {
        handshakeNanos = Kronos.currentTime() - sentAt;
        discard();
    }

    void onWrite() {
        if (pendingAttempt == NONE) {
            sentAt = Kronos.currentTime();
            pendingAttempt = series.begin(sentAt - handshakeNanos);
            handshakeNanos = 0;
        }
    }

    void onReceive() {
        if (abandonedAttempt != NONE) {
            series.recordLateResponse(abandonedAttempt, Kronos.currentTime());
            abandonedAttempt = NONE;
        }
        end(Outcome.ANSWERED);
    }

    void onFailure() {
        end(Outcome.FAILED);
    }

    void onClose() {
        if (pendingAttempt != NONE && Kronos.currentTime() - sentAt < ONE_WAY_CLOSE_NANOS) {
            discard();
        }
        abandonedAttempt = pendingAttempt;
        end(Outcome.ABANDONED);
    }

    private void discard() {
        if (pendingAttempt != NONE) {
            series.discard(pendingAttempt);
            pendingAttempt = NONE;
        }
    }

    private void end(Outcome outcome) {
        if (pendingAttempt != NONE) {
            series.end(pendingAttempt, Kronos.currentTime(), outcome);
            pendingAttempt = NONE;
        }
    }
}
