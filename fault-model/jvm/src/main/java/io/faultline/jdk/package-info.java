/// The interfaces between the patched JDK and the simulator, for programs that run in virtual time.
///
/// In a JVM with the patched JDK, this package is part of `java.base`, together with everything in
/// `src/jdk`. Its classes must depend only on the JDK.
package io.faultline.jdk;
