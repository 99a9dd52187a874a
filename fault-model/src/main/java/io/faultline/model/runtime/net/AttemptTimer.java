package io.faultline.model.runtime.net;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.history.AttemptSeries;
import io.faultline.model.history.AttemptSeries.Outcome;

/// Times the attempts on one connection, at the end that opened it. An attempt lasts from the first
/// write after a response until the first byte of the next response. The first one includes the
/// handshake.
final class AttemptTimer {

    /// A message that the caller follows with `close` this soon expects no response.
    private static final long ONE_WAY = 1_000_000;

    private static final int NONE = -1;

    private final AttemptSeries series;
    private int pending;
    private int abandoned = NONE;
    private long sent = Kronos.currentTime();
    private long handshake;

    /// The handshake begins.
    AttemptTimer(AttemptSeries series) {
        this.series = series;
        pending = series.begin(sent);
    }

    void connected() {
        handshake = Kronos.currentTime() - sent;
        discard();
    }

    void wrote() {
        if (pending == NONE) {
            sent = Kronos.currentTime();
            pending = series.begin(sent - handshake);
            handshake = 0;
        }
    }

    void received() {
        if (abandoned != NONE) {
            series.respondLate(abandoned, Kronos.currentTime());
            abandoned = NONE;
        }
        end(Outcome.ANSWERED);
    }

    void failed() {
        end(Outcome.FAILED);
    }

    void closed() {
        if (pending != NONE && Kronos.currentTime() - sent < ONE_WAY) {
            discard();
        }
        abandoned = pending;
        end(Outcome.ABANDONED);
    }

    private void discard() {
        if (pending != NONE) {
            series.discard(pending);
            pending = NONE;
        }
    }

    private void end(Outcome outcome) {
        if (pending != NONE) {
            series.end(pending, Kronos.currentTime(), outcome);
            pending = NONE;
        }
    }
}
