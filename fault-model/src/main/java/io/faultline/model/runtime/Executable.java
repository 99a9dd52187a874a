package io.faultline.model.runtime;

import io.faultline.model.runtime.launch.LaunchSpec;

import java.nio.file.Path;
import java.util.List;

/// The code of one version of a program.
///
/// @param main the fully qualified name of the main class
public record Executable(List<Path> classPath, String main, LaunchSpec launch) {}
