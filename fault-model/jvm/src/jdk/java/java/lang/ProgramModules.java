package java.lang;

import io.faultline.jdk.HashCodes;
import io.faultline.jdk.InPlaceOf;

/// Applies `--add-opens` and `--add-exports` to the unnamed modules of one simulated process. The
/// JVM's own `ALL-UNNAMED` would include the other processes and later runs.
public final class ProgramModules {

    private ProgramModules() {}

    /// Called before a loader defines a class.
    static void grantAccessToUnnamedModule(ClassLoader loader) {
        if (ProgramAgents.isSharedLoader(loader)
                || !ProgramThreads.isHere()
                || !loader.classes.isEmpty()) {
            return;
        }
        var unnamed = loader.getUnnamedModule();
        HashCodes.fix(unnamed, 1); // HotSpot prints it in the message of an IllegalAccessError.
        var launch = ProgramProcess.launch();
        if (launch == null) {
            return;
        }
        for (var access : launch.packages()) {
            var module = ModuleLayer.boot().findModule(access.module()).orElseThrow();
            exportOrOpen(module, access.name(), unnamed, access.isOpen());
        }
    }

    /// The hash code for the JDK's tables of exports, which are never iterated. Programs see one
    /// code for all unnamed modules, with which these tables would take quadratic time.
    @InPlaceOf(value = System.class, in = "java.lang.WeakPairMap")
    public static int identityHashCode(Object key) {
        return key instanceof Module module && !module.isNamed() && module.getClassLoader() != null
                ? module.getClassLoader().nameAndId().hashCode()
                : HashCodes.identityHashCode(key);
    }

    /// Exports or opens a package to one module of the calling process.
    static void exportOrOpen(Module module, String name, Module to, boolean isOpen) {
        ProgramThreads.outside(() -> {
            module.implAddExportsOrOpens(name, to, isOpen, true);
            return null;
        });
    }
}
