package io.faultline.model.history;

import java.io.Serial;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The attempts of one host to get a response from another over TCP, in the order in which they
/// were sent. It stores them in one array, because a run may have millions.
public final class AttemptSeries implements Serializable {

    @Serial private static final long serialVersionUID = 1;

    private static final int SENT = 0;
    private static final int ENDED = 1;
    private static final int OUTCOME = 2;
    private static final int LATE_RESPONSE = 3;
    private static final int FIELDS_PER_ATTEMPT = 4;
    private static final long DISCARDED = -1;
    private static final List<Outcome> OUTCOMES = List.of(Outcome.values());

    private final String from;
    private final String to;
    private long[] fields = new long[FIELDS_PER_ATTEMPT];
    private int size;

    /// How an attempt ended.
    public enum Outcome {
        /// The run ended first.
        PENDING,
        /// The first byte of a response arrived.
        ANSWERED,
        /// The caller closed the connection, as it does after a timeout.
        ABANDONED,
        /// The connection was refused, reset or closed by the other end, or the caller was killed.
        FAILED
    }

    /// One attempt, with its times in nanoseconds.
    ///
    /// @param lateResponseAt when a response to an abandoned attempt arrived
    public record Attempt(long sentAt, long endedAt, Outcome outcome, OptionalLong lateResponseAt) {

        public long latency() {
            return endedAt - sentAt;
        }
    }

    public AttemptSeries(String from, String to) {
        this.from = from;
        this.to = to;
    }

    public String from() {
        return from;
    }

    public String to() {
        return to;
    }

    /// Adds a pending attempt, and returns its position.
    public int begin(long sent) {
        if (size == fields.length) {
            fields = Arrays.copyOf(fields, 2 * size);
        }
        fields[size + SENT] = sent;
        size += FIELDS_PER_ATTEMPT;
        return size - FIELDS_PER_ATTEMPT;
    }

    public void end(int position, long time, Outcome outcome) {
        fields[position + ENDED] = time;
        fields[position + OUTCOME] = outcome.ordinal();
    }

    public void recordLateResponse(int position, long time) {
        fields[position + LATE_RESPONSE] = time;
    }

    /// Removes an attempt that turned out to need no response.
    public void discard(int position) {
        fields[position + OUTCOME] = DISCARDED;
    }

    /// @param end when the run ended, which ends the pending attempts
    public Stream<Attempt> attempts(long end) {
        return IntStream.iterate(0, it -> it < size, it -> it + FIELDS_PER_ATTEMPT)
                .filter(it -> fields[it + OUTCOME] != DISCARDED)
                .mapToObj(it -> attempt(it, end));
    }

    private Attempt attempt(int position, long end) {
        var outcome = OUTCOMES.get((int) fields[position + OUTCOME]);
        long sent = fields[position + SENT];
        long late = fields[position + LATE_RESPONSE];
        return new Attempt(
                sent,
                outcome == Outcome.PENDING ? Math.max(sent, end) : fields[position + ENDED],
                outcome,
                late == 0 ? OptionalLong.empty() : OptionalLong.of(late));
    }
}
