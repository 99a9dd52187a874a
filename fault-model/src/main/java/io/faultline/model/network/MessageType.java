package io.faultline.model.network;

/// A class of messages that a fault can select: a built-in message kind, or the custom messages
/// with one name.
public sealed interface MessageType permits MessageKind, OwnMessages {

    boolean includes(Message message);
}
