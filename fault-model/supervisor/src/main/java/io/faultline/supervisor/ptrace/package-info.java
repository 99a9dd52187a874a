/// The real side of the supervisor: system calls of this JVM, and control over traced threads.
package io.faultline.supervisor.ptrace;
