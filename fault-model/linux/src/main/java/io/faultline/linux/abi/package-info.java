/// The numbered features of Linux's system call interface, such as flags, `ioctl` requests and
/// socket options, each with how far Faultline supports it.
package io.faultline.linux.abi;
