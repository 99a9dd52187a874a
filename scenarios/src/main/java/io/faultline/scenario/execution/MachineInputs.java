package io.faultline.scenario.execution;

import io.faultline.model.World;
import io.faultline.model.runtime.NativeSpec;
import io.faultline.supervisor.ptrace.RealMachine;

import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What native programs have used of the real machine.
///
/// @param processor the one that they have seen
/// @param files the real paths of the installed files and directories that they have opened, each
///   with the name that a guest has used. Two hosts may use one name for different files
public record MachineInputs(String kernel, String processor, List<OpenedFile> files) {

    public record OpenedFile(String name, String path) implements Serializable {}

    /// Empty unless a native program has started.
    static Optional<MachineInputs> of(World world) {
        var hosts = NativeSpec.filesByHost(world).values();
        if (hosts.isEmpty()) {
            return Optional.empty();
        }
        var files =
                hosts.stream()
                        .flatMap(it -> it.installedFiles().openedPaths().entrySet().stream())
                        .map(it -> new OpenedFile(it.getKey(), it.getValue()))
                        .toList();
        var machine = RealMachine.current();
        return Optional.of(new MachineInputs(machine.kernel(), machine.guestProcessor(), files));
    }

    /// The same with more files.
    MachineInputs withAdditionalFiles(List<OpenedFile> more) {
        return new MachineInputs(
                kernel, processor, Stream.concat(files.stream(), more.stream()).toList());
    }
}
