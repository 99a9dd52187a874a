package io.faultline.model.entity;

import java.util.Optional;

/// Annotates the declaration of a failure with the ground truth about the silence before it. Times
/// are nanoseconds. This type is not part of the supported API.
///
/// @param since when the believer last heard from the peer
/// @param work what has kept the peer or the believer from handling messages meanwhile
/// @param mayBeNetwork whether a message of the peer that matters was lost or held meanwhile, any
///   between the two was lost recently while the peer was still heard, or delays can be as long
/// @param isDirect whether the believer hears the peer itself, so that no other link matters
public record Silence(long since, Optional<Work> work, boolean mayBeNetwork, boolean isDirect) {

    /// A period in which an entity worked without a break.
    ///
    /// @param step the method or timer that worked longest
    /// @param to the time of the declaration, if it was still working
    /// @param isUsual whether that step is periodic, and had worked as long before any failure was
    ///   declared
    public record Work(String host, String step, long from, long to, boolean isUsual) {}
}
