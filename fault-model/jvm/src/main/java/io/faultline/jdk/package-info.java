/// What the JDK and Faultline say to each other where programs run in virtual time.
///
/// In a JVM that was started for that, this package is a part of `java.base`, with all that is in
/// `src/jdk`. Its classes know nothing but the JDK.
package io.faultline.jdk;
