package io.faultline.model.runtime;

import io.faultline.jdk.ClassReuse;
import io.faultline.jdk.GuestJvm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tracks how simulated processes have used one pooled [ProgramLoader], such as the classes found
/// and missed, to decide whether the [LoaderPool] can safely reuse it for the next process.
final class LoaderUse implements ClassReuse {

    /// Missing names accumulate if each process asks for new ones.
    private static final int MAX_MISSES = 10_000;

    private final LoaderSlot slot;
    private final ClassCache classes;
    private final boolean isGuarded;

    /// The loaded classes that are files of their own, which a build may replace.
    private final List<FileVersion> files = new ArrayList<>();

    /// How often the running process has asked for each class that the loader lacks.
    private final Map<String, Integer> misses = new HashMap<>();

    /// The highest such count of any earlier process. The JVM remembers a failed resolution (JVMS
    /// 5.4.3), even if the class appears later.
    private final Map<String, Integer> earlierMisses = new HashMap<>();

    /// Null once the loader has been reset.
    private GuestJvm process;

    private boolean isRetired;
    private int ownClassCount;
    private int otherLoaderClassCount;

    LoaderUse(LoaderSlot slot, ClassCache classes, boolean isGuarded) {
        this.slot = slot;
        this.classes = classes;
        this.isGuarded = isGuarded;
    }

    void setProcess(GuestJvm jvm) {
        process = jvm;
    }

    boolean isInUse() {
        return process != null && !process.hasTerminated();
    }

    /// The loader has searched its class path.
    ///
    /// @param type the class that it is about to define; null if there is none
    void recordLookup(String name, ClassCache.Changed type) {
        if (type == null) {
            misses.put(name, misses.getOrDefault(name, 0) + 1);
            return;
        }
        ownClassCount++;
        type.file().ifPresent(files::add);
    }

    /// A loader of the program is about to define a class.
    void recordOtherLoaderClass() {
        otherLoaderClassCount++;
    }

    boolean isCurrent() {
        return files.stream().allMatch(FileVersion::isCurrent)
                && earlierMisses.keySet().stream().allMatch(name -> classes.find(name) == null);
    }

    /// Ends the process, and returns whether the loader is ready for another one.
    boolean reset() {
        var ended = process;
        if (ended == null) {
            return true;
        }
        process = null;
        if (otherLoaderClassCount > ownClassCount) {
            slot.disableReuse(); // Those classes would pay for guards, but are redefined each time.
            return false;
        }
        otherLoaderClassCount = 0;
        misses.forEach((name, count) -> earlierMisses.merge(name, count, Math::max));
        misses.clear();
        return isGuarded && !isRetired && earlierMisses.size() < MAX_MISSES && ended.resetLoader();
    }

    /// Code generators ask for a class before they define it, so that much is expected again. A
    /// remembered failure does not reach the loader, and shows as a lower count.
    @Override
    public void onClassDefinition(String name, boolean isAgain) {
        int expected = isAgain ? misses.getOrDefault(name, 0) : 0;
        if (earlierMisses.getOrDefault(name, 0) > expected) {
            invalidateRun();
        }
    }

    @Override
    public boolean isGuarded() {
        return isGuarded;
    }

    @Override
    public GuardedFile guard(byte[] type) {
        return classes.guarded(type).orElse(null);
    }

    @Override
    public Optional<byte[]> findOnClassPath(String name) {
        return Optional.ofNullable(classes.find(name)).map(ClassCache.Changed::bytes);
    }

    @Override
    public void retire() {
        if (!isRetired) {
            isRetired = true;
            slot.backOff();
        }
    }

    @Override
    public void invalidateRun() {
        retire();
        LoaderPool.invalidateRun();
    }

    @Override
    public void onNativeLibraryLoad() {
        slot.disableReuse();
        if (isGuarded) {
            invalidateRun();
        }
    }
}
