package io.faultline.model.runtime;

import io.faultline.supervisor.NativeCommand;
import io.faultline.supervisor.file.FileTemplate;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How a Linux program starts and stops.
///
/// @param first the command of the first start
/// @param again that of later starts, which may repair what a crash has left
/// @param stopSignal what a graceful stop sends
/// @param template files that the host has besides those in its root
/// @param defaults the text of read-only files by absolute name, for those that the host lacks
/// @param before the commands that the first replica runs once, before any replica starts
public record NativeLaunch(
        NativeCommand first,
        NativeCommand again,
        int stopSignal,
        FileTemplate template,
        Map<String, String> defaults,
        Optional<SocketFilter.Factory> filter,
        List<NativeCommand> before) {
    public static final int SIGINT = 2;
    public static final int SIGTERM = 15;

    public NativeLaunch {
        defaults = Map.copyOf(defaults);
    }

    /// A plain command.
    public NativeLaunch(NativeCommand command) {
        this(command, command, SIGTERM, FileTemplate.EMPTY, Map.of(), Optional.empty(), List.of());
    }
}
