package io.faultline.supervisor;

import java.util.List;
import java.util.function.Supplier;

/// A process asks to execute a file, which need not exist.
///
/// @param directory its working directory
/// @param arguments can be read only while the request is being reported
/// @param isOfSideCommand whether the process belongs to a command of [Supervisor#execute]
public record ExecRequest(
        String directory, String path, Supplier<List<String>> arguments, boolean isOfSideCommand) {}
