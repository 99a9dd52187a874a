package io.faultline.model.observation;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;

/// Trace events about the calls from one host to another over TCP. They are frequent, so they are
/// recorded only if a fault or an expectation needs them.
public sealed interface CallObserved extends Observed.OfPart {
    /// The caller.
    NodeId from();

    /// The callee.
    NodeId to();

    /// The kind of call, such as `POST /orders/*/pay`.
    String call();

    Access access();

    /// Whether a name is that of a call of HTTP/1: a method, and a path or `*`.
    static boolean isHttp(String call) {
        var words = call.split(" ");
        return words.length == 2
                && (words[1].startsWith("/") || "OPTIONS *".equals(call))
                && words[0].chars().noneMatch(Character::isLowerCase);
    }

    /// Whether a scenario's word names a call. The command alone names the calls of all scripts of
    /// Redis.
    static boolean isNamed(String call, String wanted) {
        return call.equals(wanted)
                || isScript(wanted) && call.startsWith(wanted.replace("SHA", "") + " ");
    }

    /// Whether a command of Redis runs a script, which its first argument identifies.
    static boolean isScript(String command) {
        return switch (command) {
            case "EVAL", "EVAL_RO", "EVALSHA", "EVALSHA_RO", "FCALL", "FCALL_RO" -> true;
            default -> false;
        };
    }

    /// Whether a call asks for a change.
    enum Access {
        READ,
        WRITE,
        /// A write in a transaction, which takes effect only with the commit.
        UNCOMMITTED,
        UNKNOWN
    }

    @Definition(
            "a program has sent a request to another host, where it has not arrived yet. Recorded"
                    + " only if a fault or an expectation concerns calls")
    record CallSent(NodeId from, NodeId to, String call, Access access) implements CallObserved {}

    @Definition(
            "`to` has sent the reply to a call of `from`, where it has not arrived yet. Recorded"
                    + " like `call-sent`")
    record CallAnswered(NodeId from, NodeId to, String call, Access access, boolean error)
            implements CallObserved {}
}
