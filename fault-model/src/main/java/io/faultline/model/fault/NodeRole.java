package io.faultline.model.fault;

/// A role, such as leader, by which a fault selects its target nodes. A role is built in, defined
/// in the scenario file, or custom.
public sealed interface NodeRole permits Role, NamedRole, OwnRole {}
