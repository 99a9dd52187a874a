package io.faultline.model.entity;

import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;

/// Annotates a trace with the times between two signs of life of an entity at one that holds
/// beliefs, unless either has restarted in between. This type is not part of the supported API.
///
/// @param nanosByGroup by the group of the sender
/// @param timeout the silence after which a [FailureDetector] declares a failure, if that is fixed
/// @param quorum how many live peers the detectors require, if they agree
public record HeartbeatGaps(
        SortedMap<String, long[]> nanosByGroup, OptionalLong timeout, OptionalInt quorum) {}
