package io.faultline.supervisor.file;

import io.faultline.linux.Disk;
import io.faultline.supervisor.ptrace.RealSystem;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;

/// The file systems of a running host: one [GuestFileSystem] for each entry of its [MountTable].
/// Hosts that mount the same [HostFiles] notify each other through this class.
public final class GuestFileSystems {

    private final MountTable mounts;
    private final Runnable wakeupListener;
    private final List<GuestFileSystem> byMountId = new ArrayList<>();
    private final List<Inotify> inotifyInstances = new ArrayList<>(0);
    private final List<HostFiles> trees;

    /// @param clock the time for timestamps, in nanoseconds since 1970
    /// @param wakeupListener notified when a blocked call of this host may be able to continue
    /// @param generatedNames the names in a directory that exist only in the supervisor
    public GuestFileSystems(
            RealSystem realSystem,
            MountTable mounts,
            LongSupplier clock,
            Runnable wakeupListener,
            Function<String, List<String>> generatedNames) {
        this.mounts = mounts;
        this.wakeupListener = wakeupListener;
        for (int id = 0; id < mounts.points().size(); id++) {
            byMountId.add(new GuestFileSystem(realSystem, mounts, id, clock, generatedNames));
        }
        trees = mounts.points().stream().map(MountPoint::files).distinct().toList();
        trees.forEach(it -> it.users().add(this));
    }

    public GuestFileSystem root() {
        return byMountId.getFirst();
    }

    public GuestFileSystem of(MountTable.Location location) {
        return byMountId.get(location.mountId());
    }

    /// As `inotify_init1(2)`.
    public Inotify newInotify(int flags) {
        return new Inotify(inotifyInstances, flags, wakeupListener);
    }

    /// Rechecks the blocked calls of this host, and of those with which it shares a volume.
    public void wakeSharingHosts() {
        wakeupListener.run();
        for (var tree : trees) {
            for (var user : tree.users()) {
                if (user != this) {
                    user.wakeupListener.run();
                }
            }
        }
    }

    /// As `sync(2)`.
    ///
    /// @param finished receives 0 or a negated error number, in a later event
    public void sync(IntConsumer finished) {
        syncInTurn(mounts.points().stream().map(MountPoint::disk).distinct().iterator(), finished);
    }

    private static void syncInTurn(Iterator<Disk> disks, IntConsumer finished) {
        disks.next()
                .syncfs(result -> {
                    if (result == 0 && disks.hasNext()) {
                        syncInTurn(disks, finished);
                    } else {
                        finished.accept(result);
                    }
                });
    }

    /// Closes the real files that are still open, and unmounts all file systems.
    public void close() {
        byMountId.forEach(GuestFileSystem::closeAll);
        trees.forEach(it -> it.users().remove(this));
    }

    void wake() {
        wakeupListener.run();
    }

    MountTable mounts() {
        return mounts;
    }

    List<Inotify> inotifyInstances() {
        return inotifyInstances;
    }
}
