package io.faultline.model.fault;

import java.util.List;

/// Annotates the injection of a fault that applies to single hosts with their names.
public record FaultedHosts(List<String> hosts) {}
