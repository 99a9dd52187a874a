/// Native code in programs: a simulated C library, and JNI libraries that are bound to it.
package io.faultline.jdk.natives;
