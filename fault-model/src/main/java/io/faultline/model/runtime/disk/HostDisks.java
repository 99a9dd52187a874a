package io.faultline.model.runtime.disk;

import io.faultline.model.World;
import io.faultline.model.cluster.PlannedCrashes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The registry of the simulated disks in a run. It gives reports access to the changes that power
/// failures discarded, and to copies of each host's files. Reading them does not change the run.
public final class HostDisks {

    private final Map<String, Path> roots = new HashMap<>(); // looked up, never iterated
    private final Map<Crash, Path> requestedCopies = new HashMap<>(); // looked up, never iterated
    private final List<DiskLoss> losses = new ArrayList<>();
    private final Map<String, FileSystemModel> models = new HashMap<>(); // looked up only
    private final Map<String, Runnable> completions = new HashMap<>(); // looked up only
    private final PlannedCrashes plannedCrashes;

    private boolean observesCalls;

    private record Crash(String host, int number) {}

    private HostDisks(PlannedCrashes plannedCrashes) {
        this.plannedCrashes = plannedCrashes;
    }

    public static HostDisks of(World world) {
        var crashes = world.shared(PlannedCrashes.class, PlannedCrashes::new);
        return world.shared(HostDisks.class, () -> new HostDisks(crashes));
    }

    /// @param root the real directory with the host's files
    public void add(String host, Path root) {
        roots.put(host, root);
    }

    /// @param completion puts the files into a host's root that it has but that are not there yet
    public void completeBeforeCopy(String host, Runnable completion) {
        completions.put(host, completion);
    }

    /// Chooses a host's file system, before its program first starts.
    public void setModel(String host, FileSystemModel model) {
        models.put(host, model);
    }

    /// Adds fsyncs and directory operations to the trace.
    public void observeCalls() {
        observesCalls = true;
    }

    boolean observesCalls() {
        return observesCalls;
    }

    FileSystemModel model(String host) {
        return models.getOrDefault(host, FileSystemModel.LINUX);
    }

    PlannedCrashes plannedCrashes() {
        return plannedCrashes;
    }

    /// The power failures so far, in order.
    public List<DiskLoss> losses() {
        return List.copyOf(losses);
    }

    /// Copies a host's files, as its program sees them now, into a new or empty directory.
    public void copy(String host, Path to) {
        completions.getOrDefault(host, () -> {}).run();
        TreeCopy.copy(roots.get(host), to);
    }

    /// Requests copies of a host's files, in `before` and `after`, around one power failure.
    ///
    /// @param crash as in [DiskLoss]
    public void requestCrashCopies(String host, int crash, Path to) {
        requestedCopies.put(new Crash(host, crash), to);
    }

    void beforeCrash(String host, int crash) {
        copyIfWanted(new Crash(host, crash), "before");
    }

    void afterCrash(DiskLoss loss) {
        losses.add(loss);
        copyIfWanted(new Crash(loss.host(), loss.crash()), "after");
    }

    private void copyIfWanted(Crash crash, String name) {
        if (requestedCopies.containsKey(crash)) {
            copy(crash.host(), requestedCopies.get(crash).resolve(name));
        }
    }
}
