package io.faultline.model.runtime.net;

import static io.faultline.linux.Errno.ECONNREFUSED;
import static io.faultline.linux.Errno.ECONNRESET;
import static io.faultline.linux.Errno.EHOSTUNREACH;
import static io.faultline.linux.Errno.EPIPE;
import static io.faultline.linux.Errno.ETIMEDOUT;

import io.faultline.kernel.entity.Kronos;
import io.faultline.linux.Address;
import io.faultline.linux.TcpInfo;
import io.faultline.linux.abi.SocketOption;
import io.faultline.model.network.SocketMessage;
import io.faultline.model.network.SocketMessage.Course;
import io.faultline.model.network.SocketMessage.Flag;
import io.faultline.model.network.SocketMessage.Segment;

import java.util.Optional;

/// The state machine of one end of a simulated TCP connection (RFC 9293): handshake, delayed
/// acknowledgements, keepalive, close and reset. [TcpSender] and [TcpReceiver] handle the data. The
/// connection outlives the program's socket until the peer has acknowledged everything.
final class TcpConnection implements PortTable.Holder {

    /// The timeout for a SYN-ACK: five retries, `tcp_synack_retries`.
    static final long PATIENCE_OF_SERVERS = 63_000_000_000L;

    /// The duration of TIME_WAIT, and how long an orphaned connection waits for the peer's FIN:
    /// `tcp_fin_timeout`.
    static final long MEMORY = 60_000_000_000L;

    /// How long `connect` takes to fail if no host has the address: three ARP requests.
    private static final long ARP_TIMEOUT = 3_000_000_000L;

    /// The timeout of a delayed acknowledgement (RFC 1122, 4.2.3.2).
    private static final long DELAY = 40_000_000;

    /// The number of initial segments that are acknowledged without delay.
    private static final int AT_ONCE = 16;

    /// The least time between two responses to invalid segments: `tcp_invalid_ratelimit`.
    private static final long INVALID_RATE_LIMIT = 500_000_000;

    private static final long SECOND = 1_000_000_000;
    private static final long MILLISECOND = 1_000_000;
    private static final byte[] NO_BYTES = {};
    private static final long NEVER = Long.MAX_VALUE;

    private enum State {
        CONNECTING,
        ACCEPTING,
        OPEN,
        /// Both directions are closed, this one first.
        TIME_WAIT,
        OVER
    }

    private final NetworkStack stack;
    private final Address local;
    private final Address remote;
    private final SocketOptionValues options;
    private final TcpSender sender;
    private final TcpReceiver receiver;
    private final Course course = new Course();
    private final int largest;
    private AcceptQueue listener;
    private Runnable changed = () -> {};
    private State state;

    /// Present at the end that has opened a connection to another host.
    private Optional<AttemptTimer> attempts = Optional.empty();

    private boolean isOrphan;
    private boolean endedFirst;
    private int error;

    private long wake = NEVER;
    private long acknowledgeAt = NEVER;
    private long forgetAt = NEVER;
    private long answersInvalidAt;
    private long lastHeard;
    private long lastSent;
    private long lastProbe;
    private int probes;
    private int received;
    private long lastData;
    private long unanswered;
    private long takenInRow; // bytes, since the program wrote the last time
    private boolean converses;

    TcpConnection(NetworkStack stack, Address local, Address remote, SocketOptionValues options) {
        this.stack = stack;
        this.local = local;
        this.remote = remote;
        this.options = options;
        this.largest = stack.largestSegment(remote);
        this.sender = new TcpSender(this, Kronos.currentTime(), largest);
        this.receiver = new TcpReceiver(options);
        this.lastHeard = Kronos.currentTime();
    }

    @Override
    public Address local() {
        return local;
    }

    Address remote() {
        return remote;
    }

    Flow flow() {
        return new Flow(local, remote);
    }

    /// When it last sent or received a segment.
    long lastPacket() {
        return Math.max(lastSent, lastHeard);
    }

    @Override
    public SocketOptionValues options() {
        return options;
    }

    /// Sets the callback that notifies the socket of state changes.
    void tell(Runnable changed) {
        this.changed = changed;
    }

    void connect() {
        state = State.CONNECTING;
        attempts = stack.attempts(flow()).map(AttemptTimer::new);
        sender.open();
    }

    /// Responds to a SYN that arrived for a listener.
    void accept(Segment syn, AcceptQueue listener) {
        this.listener = listener;
        state = State.ACCEPTING;
        receiver.begin(syn.end());
        sender.hear(sender.next(), syn.beyond(), syn.window());
        sender.open();
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /// Whether it is open, and the program has not closed its socket.
    boolean isInUse() {
        return isOpen() && !isOrphan;
    }

    boolean isConnecting() {
        return state == State.CONNECTING || state == State.ACCEPTING;
    }

    boolean isOver() {
        return state == State.OVER || state == State.TIME_WAIT;
    }

    /// Whether a new connection between the same ports may take its place (RFC 6191).
    boolean givesWayTo(Segment segment) {
        return state == State.TIME_WAIT
                && segment.flag() == Flag.SYN
                && segment.sequence() > receiver.next();
    }

    // Calls from the socket.

    int available() {
        return receiver.available();
    }

    /// Whether the peer's FIN has arrived.
    boolean hasEnded() {
        return receiver.hasEnded();
    }

    /// Whether a program may write, in the view of `poll`: a third of the buffer is free.
    boolean hasRoom() {
        return 3 * sender.held() <= 2 * room();
    }

    private long room() {
        return options.has(SocketOption.SO_SNDBUF)
                ? options.get(SocketOption.SO_SNDBUF)
                : Math.clamp(
                        sender.room(), SocketOptionValues.LEAST_SENT, SocketOptionValues.MOST_SENT);
    }

    TcpInfo info() {
        return sender.info(
                switch (state) {
                    case CONNECTING -> TcpInfo.State.SYN_SENT;
                    case ACCEPTING -> TcpInfo.State.SYN_RECV;
                    case OPEN -> closingState();
                    case TIME_WAIT, OVER ->
                            TcpInfo.State.CLOSE; // In TIME_WAIT, Linux detaches the socket.
                });
    }

    private TcpInfo.State closingState() {
        if (!sender.hasEnded()) {
            return receiver.hasEnded() ? TcpInfo.State.CLOSE_WAIT : TcpInfo.State.ESTABLISHED;
        }
        if (receiver.hasEnded()) {
            return endedFirst ? TcpInfo.State.CLOSING : TcpInfo.State.LAST_ACK;
        }
        return sender.isDone() ? TcpInfo.State.FIN_WAIT2 : TcpInfo.State.FIN_WAIT1;
    }

    int error() {
        return error;
    }

    /// Returns and clears the pending error.
    int takeError() {
        int taken = error;
        error = 0;
        return taken;
    }

    /// @return the number of bytes read
    int read(byte[] to, int offset, int length) {
        int read = receiver.read(to, offset, length);
        if (state == State.OPEN
                && (receiver.hasNews()
                        || acknowledgeAt != NEVER && !converses && receiver.available() == 0)) {
            acknowledge();
        }
        return read;
    }

    /// @return the number of bytes that fitted into the send buffer
    int write(byte[] from, int offset, int length) {
        int count = (int) Math.min(length, room() - sender.held());
        if (count <= 0) {
            return 0;
        }
        if (received > 0 && Kronos.currentTime() - lastData < DELAY) {
            converses = true;
        }
        takenInRow = 0;
        attempts.ifPresent(AttemptTimer::wrote);
        var bytes = new byte[count];
        System.arraycopy(from, offset, bytes, 0, count);
        sender.add(bytes);
        return count;
    }

    /// @return 1, or 0 if the send buffer is full
    int writeUrgent(byte value) {
        if (sender.held() >= room()) {
            return 0;
        }
        sender.addUrgent(value);
        return 1;
    }

    /// Whether the peer has acknowledged all data and the FIN, or never will.
    boolean isFlushed() {
        return isOver() || sender.isDone();
    }

    /// The value of `TCP_QUICKACK`.
    boolean acknowledgesAtOnce() {
        return !converses;
    }

    /// Sets `TCP_QUICKACK`. As on Linux, the next exchange of data may reset it.
    void acknowledgeAtOnce(boolean atOnce) {
        converses = !atOnce;
        if (atOnce && state == State.OPEN && acknowledgeAt != NEVER) {
            acknowledge();
        }
    }

    /// Whether Nagle's algorithm is bypassed.
    boolean sendsAtOnce() {
        return options.has(SocketOption.TCP_NODELAY) || sender.hasEnded();
    }

    /// Shuts down the sending direction.
    void end() {
        if (!sender.hasEnded() && !isOver()) {
            endedFirst = !receiver.hasEnded();
            sender.end();
        }
    }

    /// Orphans the connection, because the program has closed its socket or has exited.
    ///
    /// @param atOnce whether to reset the connection and discard unsent data
    void close(boolean atOnce) {
        changed = () -> {};
        isOrphan = true;
        attempts.ifPresent(stack.runsPrograms() ? AttemptTimer::closed : AttemptTimer::failed);
        if (isOver()) {
            return;
        }
        if (state == State.CONNECTING) {
            over();
        } else if (atOnce || receiver.available() > 0) {
            reset();
        } else {
            end();
            forgetIfDone();
        }
    }

    /// Sends a reset and closes the connection.
    void reset() {
        send(sender.next(), Flag.RST, NO_BYTES);
        over();
    }

    /// Resets the peer, and fails as if the peer had reset it.
    void abort() {
        send(sender.next(), Flag.RST, NO_BYTES);
        takeReset();
    }

    // Incoming segments.

    void receive(Segment segment) {
        if (state == State.OVER) {
            return;
        }
        lastHeard = Kronos.currentTime();
        probes = 0;
        if (segment.flag() == Flag.RST) {
            if (isExpected(segment)) {
                takeReset();
            }
            return;
        }
        if (state == State.CONNECTING) {
            receiveAnswer(segment);
            return;
        }
        if (segment.flag() == Flag.SYN) {
            if (state == State.ACCEPTING && !segment.acknowledges()) {
                return; // Its answer will be repeated.
            }
            answerInvalid(); // A peer that has forgotten this connection finds out (RFC 5961).
            return;
        }
        if (state == State.ACCEPTING && !establish(segment)) {
            return;
        }
        takeData(segment);
        if (segment.acknowledged() > sender.next()) {
            return;
        }
        if (segment.acknowledges() && state != State.OVER) {
            long held = sender.held();
            sender.hear(segment.acknowledged(), segment.beyond(), segment.window());
            if (sender.held() < held && hasRoom()) {
                changed.run();
            }
            wakeAt(probeAt());
        }
        forgetIfDone();
    }

    private boolean isExpected(Segment reset) {
        return state == State.CONNECTING
                ? reset.acknowledged() == sender.next()
                : reset.sequence() >= receiver.next()
                        && reset.sequence() <= receiver.next() + receiver.offer();
    }

    private void takeReset() {
        switch (state) {
            case TIME_WAIT -> over(); // It was closed in order: no error (RFC 9293, 3.10.7.4).
            case CONNECTING -> fail(ECONNREFUSED);
            default -> fail(receiver.hasEnded() ? EPIPE : ECONNRESET);
        }
    }

    private void receiveAnswer(Segment segment) {
        if (segment.acknowledges() && segment.acknowledged() != sender.next()) {
            stack.refuse(segment); // It is from a connection before this one.
        } else if (segment.flag() == Flag.SYN) {
            receiver.begin(segment.end());
            if (segment.acknowledges()) {
                state = State.OPEN;
                attempts.ifPresent(AttemptTimer::connected);
                sender.hear(segment.acknowledged(), segment.beyond(), segment.window());
                acknowledge();
                changed.run();
                stack.flows().opened(this);
            } else { // Both ends have begun at once.
                state = State.ACCEPTING;
                send(sender.acknowledged(), Flag.SYN, NO_BYTES);
            }
        }
    }

    /// Completes the handshake if the segment acknowledges this end's SYN.
    private boolean establish(Segment segment) {
        if (segment.acknowledged() != sender.next() || listener != null && listener.isFull()) {
            return false;
        }
        state = State.OPEN;
        if (listener == null) {
            changed.run();
        } else if (listener.isClosed()) {
            reset();
            return false;
        } else {
            listener.add(this);
            listener = null;
        }
        stack.flows().opened(this);
        return true;
    }

    private void takeData(Segment segment) {
        if (segment.end() == segment.sequence()) {
            if (segment.sequence() < receiver.next()) {
                answerInvalid(); // A probe, or the late duplicate of an acknowledgement.
            }
            return;
        }
        if (segment.end() > receiver.next() && segment.sequence() <= receiver.next()) {
            attempts.ifPresent(
                    segment.bytes().length > 0 ? AttemptTimer::received : AttemptTimer::failed);
        }
        if (isOrphan && segment.bytes().length > 0 && segment.end() > receiver.next()) {
            reset(); // No program will ever read it.
            return;
        }
        boolean hadGap = receiver.hasGap();
        long before = receiver.next();
        boolean isNext = receiver.take(segment);
        long inRow = takenInRow + receiver.next() - before;
        stack.observeInRow(this, takenInRow, inRow);
        takenInRow = inRow;
        received++;
        lastData = lastHeard;
        unanswered += segment.bytes().length;
        if (!isNext
                || hadGap
                || segment.flag() == Flag.FIN
                || unanswered > largest
                || !converses && received <= AT_ONCE) {
            acknowledge();
        } else if (acknowledgeAt == NEVER) {
            acknowledgeAt = Kronos.currentTime() + DELAY;
            wakeAt(acknowledgeAt);
        }
        if (isNext) {
            changed.run();
        }
    }

    /// Closes the connection once both directions have ended. The end that closed first enters
    /// TIME_WAIT.
    private void forgetIfDone() {
        if (state != State.OPEN || !sender.isDone()) {
            return;
        }
        if (receiver.hasEnded()) {
            if (endedFirst) {
                state = State.TIME_WAIT;
                forgetAt = Kronos.currentTime() + MEMORY;
                wakeAt(forgetAt);
                changed.run();
            } else {
                over();
            }
        } else if (isOrphan && forgetAt == NEVER) {
            forgetAt = Kronos.currentTime() + MEMORY;
            wakeAt(forgetAt);
        }
    }

    private void fail(int error) {
        this.error = error;
        attempts.ifPresent(AttemptTimer::failed);
        if (!isOrphan) {
            stack.observe(this, error);
        }
        over();
    }

    /// Closes the connection. The program can still read the data that has arrived.
    void over() {
        state = State.OVER;
        stack.forget(this);
        changed.run();
    }

    // Outgoing segments and timers.

    void send(long sequence, Flag flag, byte[] bytes) {
        boolean acknowledges = receiver.next() >= 0;
        stack.send(
                new Segment(
                        local.host(),
                        local.port(),
                        remote.host(),
                        remote.port(),
                        sequence,
                        acknowledges ? receiver.next() : SocketMessage.NOTHING,
                        receiver.beyond(),
                        receiver.offer(),
                        flag,
                        bytes,
                        course));
        lastSent = Kronos.currentTime();
        unanswered = 0;
        acknowledgeAt = NEVER;
    }

    private void acknowledge() {
        send(sender.next(), Flag.NONE, NO_BYTES);
    }

    /// Acknowledges a SYN, or an empty segment before the window. The response may itself arrive
    /// late and be acknowledged, so Linux limits the rate (`tcp_oow_rate_limited`).
    private void answerInvalid() {
        long now = Kronos.currentTime();
        if (now >= answersInvalidAt) {
            answersInvalidAt = now + INVALID_RATE_LIMIT;
            acknowledge();
        }
    }

    /// Sends a keepalive or zero-window probe, which has an already acknowledged sequence number.
    void probe() {
        send(sender.acknowledged() - 1, Flag.NONE, NO_BYTES);
    }

    /// Ensures that the connection's timer fires no later than the given time.
    void wakeAt(long time) {
        if (time < wake) {
            wake = time;
            stack.wake(this, time);
        }
    }

    /// Applies changed socket options.
    void optionsChanged() {
        if (state == State.OPEN) {
            wakeAt(probeAt());
            sender.transmit();
        }
    }

    /// When the next keepalive probe is due. Linux sends none while data is unsent or
    /// unacknowledged (`tcp_keepalive_timer`), so only the retransmission timeout applies then.
    private long probeAt() {
        if (!options.has(SocketOption.SO_KEEPALIVE) || isOver() || sender.held() > 0) {
            return NEVER;
        }
        return Math.max(
                Kronos.currentTime(),
                probes == 0
                        ? lastHeard + SECOND * options.get(SocketOption.TCP_KEEPIDLE)
                        : lastProbe + SECOND * options.get(SocketOption.TCP_KEEPINTVL));
    }

    /// Handles the timers that are due.
    void awake(long time) {
        if (state == State.OVER || time != wake) {
            return;
        }
        wake = NEVER;
        if (forgetAt <= time) {
            over();
            return;
        }
        if (sender.due() <= time && !sender.expire(patience())) {
            timeOut();
            return;
        }
        if (acknowledgeAt <= time) {
            converses = false;
            acknowledge();
        }
        if (probeAt() <= time) {
            // With a user timeout, that replaces the number of probes (`tcp_keepalive_timer`).
            if (userTimeout() == NEVER
                    ? probes >= options.get(SocketOption.TCP_KEEPCNT)
                    : probes > 0 && time - lastHeard >= userTimeout()) {
                timeOut();
                return;
            }
            probes++;
            lastProbe = time;
            probe();
        }
        wakeAt(Math.min(Math.min(sender.due(), acknowledgeAt), Math.min(forgetAt, probeAt())));
    }

    /// Linux reports the last routing error instead of the timeout (`sk_err_soft`).
    private void timeOut() {
        fail(stack.isVacant(remote.host()) ? EHOSTUNREACH : ETIMEDOUT);
    }

    /// `TCP_USER_TIMEOUT` in nanoseconds; [Long#MAX_VALUE] if it is not set.
    long userTimeout() {
        return options.has(SocketOption.TCP_USER_TIMEOUT) && state != State.ACCEPTING
                ? MILLISECOND * options.get(SocketOption.TCP_USER_TIMEOUT)
                : NEVER;
    }

    /// The time that the SYN and its `TCP_SYNCNT` retries take: 127 s by default.
    private long connectTimeout() {
        long total = 0;
        long timeout = RetransmissionTimeout.INITIAL;
        for (int retries = 0; retries <= options.get(SocketOption.TCP_SYNCNT); retries++) {
            total += timeout;
            timeout = Math.min(2 * timeout, RetransmissionTimeout.MOST);
        }
        return total;
    }

    private long patience() {
        return switch (state) {
            case CONNECTING -> stack.isVacant(remote.host()) ? ARP_TIMEOUT : connectTimeout();
            case ACCEPTING -> PATIENCE_OF_SERVERS;
            default ->
                    userTimeout() != NEVER
                            ? userTimeout()
                            : isOrphan ? TcpSender.PATIENCE_OF_ORPHANS : TcpSender.PATIENCE;
        };
    }

    // Port ownership.

    @Override
    public boolean reserves() {
        return false;
    }
}
