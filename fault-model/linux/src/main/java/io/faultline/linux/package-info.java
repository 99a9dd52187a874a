/// What Java and native hosts share of Linux: error numbers, flags, the interfaces of sockets and
/// disks, and the file operations that keep the disk model informed.
///
/// In a JVM with the patched JDK, this package is part of `java.base`. Its classes must depend only
/// on the JDK.
package io.faultline.linux;
