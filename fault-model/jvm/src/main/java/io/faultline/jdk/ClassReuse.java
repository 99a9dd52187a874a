package io.faultline.jdk;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The callbacks through which the patched JDK manages a class loader that successive simulated
/// processes reuse, to avoid loading the same classes in every run.
///
/// The JVM initialises a class only once. A reused loader therefore defines *guarded* classes,
/// whose initialisation Faultline performs, so that it can be repeated for each process.
public interface ClassReuse {

    /// A static field.
    ///
    /// @param descriptorChar the first character of its descriptor
    /// @param wasOriginallyFinal whether it lost `final`, because the JIT compiler would keep its
    ///   value
    record StaticField(String name, char descriptorChar, boolean wasOriginallyFinal) {}

    /// A class file with initialisation guards.
    ///
    /// @param name the binary name of the class
    /// @param hasDefaultMethods whether it is an interface that is initialised together with the
    ///   classes that implement it
    /// @param memberSignatures the name and descriptor of each static field and method
    record GuardedFile(
            String name,
            byte[] bytes,
            boolean hasInitialiser,
            boolean hasDefaultMethods,
            List<StaticField> staticFields,
            Set<String> memberSignatures) {}

    /// Whether the classes of the process are guarded, including those of its own loaders.
    boolean hasInitialisationGuards();

    /// Adds the guards to a class file.
    ///
    /// @return null if that is impossible
    GuardedFile addGuards(byte[] type);

    /// Returns the class file that the loader would define for a name.
    Optional<byte[]> findOnClassPath(String name);

    /// The process defines a class in the loader, where an earlier one may have missed it.
    ///
    /// @param isAgain whether an earlier process has defined the same class
    void onClassDefinition(String name, boolean isAgain);

    /// The process is unaffected, but has left state in its loader that cannot be reset.
    void retire();

    /// The process may behave differently than with a new loader, so the run must be repeated.
    void invalidateRun();

    /// The program loads a JNI library, whose state and class lookups the guards do not cover.
    void onNativeLibraryLoad();
}
