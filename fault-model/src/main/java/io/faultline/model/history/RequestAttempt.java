package io.faultline.model.history;

import io.faultline.kernel.SimTime;

import java.util.Optional;

/// One transmission of a declared client's write. A call with retries has several.
///
/// @param call the number that the client gave the call
/// @param host the server to which it went
/// @param ending empty if the client or the run ended first
public record RequestAttempt(
        String client, String call, String host, SimTime sent, Optional<Ending> ending) {

    /// @param isRefused whether the attempt certainly had no effect
    /// @param text the request with its status or error, for people
    public record Ending(SimTime time, boolean isRefused, String text) {}

    public boolean mayHaveEffect() {
        return ending.filter(Ending::isRefused).isEmpty();
    }
}
