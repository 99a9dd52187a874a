package io.faultline.model.fault;

/// Marks a kind of [Fault] that acts on the sockets or name lookups of programs. A scenario without
/// programs must not use it.
public interface ProgramFault {}
