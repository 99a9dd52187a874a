package io.faultline.model.history;

import io.faultline.kernel.SimTime;

import java.util.Optional;

/// One attempt to send a write request, by a client that the scenario declares. A call with retries
/// has several attempts.
///
/// @param call the number that the client gave the call
/// @param host the server to which the request was sent
/// @param ending the outcome; empty if the client or the run ended first
public record RequestAttempt(
        String client, String call, String host, SimTime sent, Optional<Ending> ending) {

    /// @param isRefused whether the attempt certainly had no effect
    /// @param text a human-readable description of the request and its status or error
    public record Ending(SimTime time, boolean isRefused, String text) {}

    public boolean mayHaveEffect() {
        return ending.filter(Ending::isRefused).isEmpty();
    }
}
