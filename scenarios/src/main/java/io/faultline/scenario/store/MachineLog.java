package io.faultline.scenario.store;

import io.faultline.scenario.Run;
import io.faultline.scenario.execution.MachineInputs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Collects what the native programs of a search have used of the machine, for one
/// [MachineManifest] of all its runs. Thread-safe.
public final class MachineLog {

    private final Set<MachineInputs.OpenedFile> openedFiles =
            new HashSet<>(); // sorted when written
    private Optional<MachineInputs> latestInputs = Optional.empty();

    public synchronized void add(Run run) {
        run.remains()
                .machine()
                .ifPresent(it -> {
                    openedFiles.addAll(it.files());
                    latestInputs = Optional.of(it);
                });
    }

    /// @param isResumed whether the directory's manifest describes earlier runs of the same search
    public synchronized void writeManifest(Path folder, boolean isResumed) throws IOException {
        var earlier = isResumed ? MachineManifest.in(folder) : Optional.<MachineManifest>empty();
        if (latestInputs.isPresent()) {
            var own =
                    MachineManifest.of(
                            new MachineInputs(
                                    latestInputs.get().kernel(),
                                    latestInputs.get().processor(),
                                    List.copyOf(openedFiles)));
            earlier.map(own::union).orElse(own).write(folder);
        }
    }
}
