/// The supervisor's access to the real Linux kernel: system calls made by this JVM, and `ptrace`
/// control over guest threads.
package io.faultline.supervisor.ptrace;
