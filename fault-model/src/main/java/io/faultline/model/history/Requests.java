package io.faultline.model.history;

import java.util.List;

/// What a [RequestLog] holds at the end of a run.
///
/// @param attempts in the order in which they were sent
public record Requests(List<RequestAttempt> attempts) {

    public static final Requests NONE = new Requests(List.of());

    public Requests {
        attempts = List.copyOf(attempts);
    }
}
