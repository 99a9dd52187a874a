/// Builds and fetches the code of programs under test with Maven, Gradle, javac and conda, and
/// caches the results. It knows nothing of how a program runs.
package io.faultline.toolchain;
