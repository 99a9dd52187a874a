package io.faultline.model.history;

import java.util.List;

/// A list that a declared client has read to see which of its writes have become visible.
///
/// @param isCopy whether it is of the client's `copy`
/// @param ids those that it has; it may leave out those that an earlier one of the server had
public record Listing(
        String client,
        boolean isCopy,
        String server,
        long sentNanos,
        long answeredNanos,
        List<String> ids) {

    public Listing {
        ids = List.copyOf(ids);
    }
}
