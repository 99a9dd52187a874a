package io.faultline.scenario.guidance;

import java.util.Optional;

/// The condition on which a guided search injects a fault: a [Trigger] event, such as a log line or
/// an fsync, occurs on a host after a given time. A fault that waits for one is an "aimed" fault.
///
/// @param host where the trigger must occur; empty for any host
/// @param fromMillis when the window opens, in milliseconds from the start of chaos
record TriggerWindow(Trigger trigger, Optional<String> host, long fromMillis) {}
