package io.faultline.model.fault;

/// Annotates the injection of a fault that tested the programs, and changed nothing because they
/// behaved so as to prevent it.
///
/// @param fault its position in the scenario
/// @param reason what the programs did, without a full stop
public record PreventedFault(int fault, String reason) {}
