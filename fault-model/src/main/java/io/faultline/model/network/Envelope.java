package io.faultline.model.network;

/// A message on its way.
///
/// @param at the node that it is sent to, where `to` is
/// @param sender the incarnation of the sending node when the message was first sent
/// @param receiver the incarnation of the receiving node then: a reliable channel ends with either
/// @param sentAt nanoseconds of virtual time
/// @param attempt how often it has been sent, this time included
/// @param isCorrupt whether it is no longer what was sent, as its checksum will tell the receiver
/// @param isCopy whether the network has made it of another, which it delivers as well
public record Envelope(
        Host from,
        Host at,
        Endpoint to,
        Message message,
        int sender,
        int receiver,
        long sentAt,
        int attempt,
        boolean isCorrupt,
        boolean isCopy) {

    /// A message that is sent for the first time, now.
    static Envelope of(Host from, Host at, Endpoint to, Message message, long now) {
        return new Envelope(
                from, at, to, message, from.incarnation(), at.incarnation(), now, 1, false, false);
    }

    /// Whether it only finds out if a node is there. It is sent again even if it finds the receiver
    /// down; and it is not observed, as what comes of it is.
    boolean isProbe() {
        return message instanceof Message.Ping || message instanceof Message.Pong;
    }

    /// How long it is on its way if that is at least so long: longer if it has to stay behind
    /// others.
    long delay(long least) {
        return message instanceof SocketMessage.Segment segment
                ? segment.arrivalTime(sentAt + least) - sentAt
                : least;
    }

    /// Whether neither node has crashed since the message was first sent. What a node says last is
    /// sent again by its operating system although it stops. What has become useless is not.
    boolean isChannelOpen() {
        boolean isLast = message.kind() == MessageKind.GOODBYE;
        return message.isReliable()
                && (isLast || from.isUp() && from.incarnation() == sender)
                && at.incarnation() == receiver;
    }

    Envelope again(long now) {
        return new Envelope(
                from, at, to, message, sender, receiver, now, attempt + 1, false, false);
    }

    Envelope corrupted() {
        return new Envelope(from, at, to, message, sender, receiver, sentAt, attempt, true, isCopy);
    }

    Envelope copied() {
        return new Envelope(
                from, at, to, message, sender, receiver, sentAt, attempt, isCorrupt, true);
    }

    /// The same between the nodes themselves, for readers that look only at where it comes from and
    /// where it goes.
    public Envelope betweenNodes() {
        var here = from.node();
        var there = at.node();
        return here == from && there == at
                ? this
                : new Envelope(
                        here, there, to, message, sender, receiver, sentAt, attempt, isCorrupt,
                        isCopy);
    }

    /// Whether it is a copy, and the receiver has started again since it was sent.
    boolean isStaleCopy() {
        return isCopy && at.incarnation() != receiver;
    }

    @Override
    public String toString() {
        return message + " from " + from;
    }
}
