/// Everything that is specific to x86-64: system call numbers, registers, structure layouts and
/// machine code.
package io.faultline.supervisor.amd64;
