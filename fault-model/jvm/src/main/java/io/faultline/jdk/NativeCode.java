package io.faultline.jdk;

import java.util.List;

/// Knows which native code a program may use, and is told which it does use.
public interface NativeCode {

    /// The JNI libraries that it may load besides the built-in ones, as parts of their file names.
    List<String> libraries();

    /// It has loaded a JNI library, which runs as real code.
    void loaded(String library);

    /// It calls a simulated C function for the first time since it started.
    void simulated(String function);
}
