package io.faultline.jdk;

import io.faultline.linux.StatLayout;

import java.util.List;

/// The native code policy of a simulated program: it lists the JNI libraries that the program may
/// load, and records the libraries and C functions that it uses.
public interface NativeCode {

    /// The allowed JNI libraries besides the built-in ones, as substrings of their file names.
    List<String> allowedLibraries();

    /// The layout of `struct stat` that JNI libraries for this machine expect.
    StatLayout statLayout();

    /// Records that the program has loaded a JNI library, which runs as real code.
    void recordLibraryLoad(String library);

    /// Records the first call of a simulated C function since the process started.
    void recordSimulatedCall(String function);
}
