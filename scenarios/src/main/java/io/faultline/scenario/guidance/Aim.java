package io.faultline.scenario.guidance;

import java.util.Optional;

/// What an aimed fault waits for.
///
/// @param host where the trigger must occur; empty for any host
/// @param from when the window opens, in milliseconds from the start of chaos
record Aim(Trigger trigger, Optional<String> host, long from) {}
