/// Runs unmodified Linux programs one thread at a time, in virtual time. A seccomp filter stops
/// each thread at its system calls, and the supervisor answers them from the simulation.
/// `docs/internals/supervisor.md` explains the design.
package io.faultline.supervisor;
