package io.faultline.model.runtime;

import io.faultline.jdk.ClassReuse;
import io.faultline.jdk.GuestJvm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What processes have done with one [ProgramLoader], as far as it decides about its reuse.
final class LoaderUse implements ClassReuse {

    private final LoaderSlot slot;
    private final ClassCache classes;
    private final boolean isGuarded;

    /// The loaded classes that are files of their own, which a build may replace.
    private final List<FileVersion> files = new ArrayList<>();

    /// Null once the loader has been reset.
    private GuestJvm process;

    private boolean isRetired;
    private int ownClasses;
    private int otherClasses;

    LoaderUse(LoaderSlot slot, ClassCache classes, boolean isGuarded) {
        this.slot = slot;
        this.classes = classes;
        this.isGuarded = isGuarded;
    }

    void usedBy(GuestJvm jvm) {
        process = jvm;
    }

    boolean isInUse() {
        return process != null && !process.isOver();
    }

    /// The loader is about to define a class of the class path.
    void loads(ClassCache.Changed type) {
        ownClasses++;
        type.file().ifPresent(files::add);
    }

    /// A loader of the program is about to define a class.
    void loadsElsewhere() {
        otherClasses++;
    }

    boolean isCurrent() {
        return files.stream().allMatch(FileVersion::isCurrent);
    }

    /// Ends the process, and returns whether the loader is ready for another one.
    boolean reset() {
        var ended = process;
        if (ended == null) {
            return true;
        }
        process = null;
        if (otherClasses > ownClasses) {
            slot.giveUp(); // Those classes would pay for guards, but are defined anew each time.
            return false;
        }
        otherClasses = 0;
        return isGuarded && !isRetired && ended.resetLoader();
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
    public Optional<byte[]> onClassPath(String name) {
        return Optional.ofNullable(classes.find(name)).map(ClassCache.Changed::bytes);
    }

    @Override
    public void retire() {
        if (!isRetired) {
            isRetired = true;
            slot.setBack();
        }
    }

    @Override
    public void invalidateRun() {
        retire();
        LoaderPool.invalidateRun();
    }

    @Override
    public void loadsNativeCode() {
        slot.giveUp();
        if (isGuarded) {
            invalidateRun();
        }
    }
}
