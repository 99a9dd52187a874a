/// Linux on arm64: call numbers, registers, structure layouts and machine code.
package io.faultline.supervisor.arm64;
