package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.module.Modules;
import jdk.internal.vm.annotation.Hidden;

import java.lang.module.ModuleDescriptor;
import java.net.URI;
import java.security.ProtectionDomain;
import java.util.stream.Stream;

/// Replaces class definition and lookup for a simulated process whose class loader is reused from
/// an earlier one (see [ReusedLoader]), and hides the classes that earlier processes defined. For
/// other processes, each method behaves like the JDK's.
public final class GuardedDefinitions {

    /// `MethodHandleNatives.Constants.HIDDEN_CLASS` and `STRONG_LOADER_LINK`.
    private static final int HIDDEN_CLASS = 2;

    private static final int STRONG_LOADER_LINK = 4;

    private GuardedDefinitions() {}

    /// Backs `ClassLoader.defineClass`.
    @Hidden
    static Class<?> define(
            ClassLoader loader,
            String name,
            byte[] bytes,
            int from,
            int length,
            ProtectionDomain domain,
            String source) {
        var reused = ReusedLoader.responsibleFor(loader);
        var file = reused == null ? null : reused.addGuards(bytes, from, length);
        if (file == null) {
            return ClassLoader.defineClass1(loader, name, bytes, from, length, domain, source);
        }
        if (!ClassDefinitions.PROXY_SOURCE.equals(source)) {
            reused.proxyNames.checkNoRenamedProxy(file.bytes());
        }
        var type = reused.previouslyGeneratedClass(loader, file);
        if (type == null) {
            var code = file.bytes();
            type = ClassLoader.defineClass1(loader, name, code, 0, code.length, domain, source);
            reused.addNamedClass(type, file, bytes);
        }
        return type;
    }

    /// Backs `Lookup.defineClass` and `Lookup.defineHiddenClass`.
    @Hidden
    static Class<?> define(
            ClassLoader loader,
            Class<?> lookup,
            String name,
            byte[] bytes,
            int from,
            int length,
            ProtectionDomain domain,
            boolean initialise,
            int flags,
            Object data) {
        var reused = ReusedLoader.responsibleFor(loader);
        var file = reused == null ? null : reused.addGuards(bytes, from, length);
        if (file == null) {
            return ClassLoader.defineClass0(
                    loader, lookup, name, bytes, from, length, domain, initialise, flags, data);
        }
        reused.proxyNames.checkNoRenamedProxy(file.bytes());
        var type =
                (flags & HIDDEN_CLASS) == 0 ? reused.previouslyGeneratedClass(loader, file) : null;
        if (type == null) {
            var code = file.bytes();
            type =
                    ClassLoader.defineClass0(
                            loader, lookup, name, code, 0, code.length, domain, false, flags, data);
            if ((flags & HIDDEN_CLASS) == 0) {
                reused.addNamedClass(type, file, bytes);
            } else {
                reused.addHiddenClass(type, file, (flags & STRONG_LOADER_LINK) != 0);
            }
        }
        if (initialise) {
            NativeFrames.defineClass0(type);
        }
        return type;
    }

    /// A class of the class path may be loaded only because an earlier process needed it. That is
    /// invisible to the loader's own `loadClass`, which holds its lock, but not to other callers.
    @Hidden
    @InPlaceOf(ClassLoader.class)
    public static Class<?> findLoadedClass0(ClassLoader loader, String name) {
        if (ClassGuards.hasDefinedGuardedClass) {
            ProxyNames.checkNoRenamedProxy(name);
        }
        var type = loader.findLoadedClass0(name);
        if (!ClassGuards.isInitialisationPending(type)) {
            return type;
        }
        if (GuardedClass.isGeneratedOnlyByEarlierProcess(type)) {
            return null;
        }
        if (!GuardedClass.of(type).isGeneratedByProgram && !holdsClassLoadingLock(loader, name)) {
            invalidateRunIfReused(loader);
        }
        return type;
    }

    private static boolean holdsClassLoadingLock(ClassLoader loader, String name) {
        var isParallel = loader.parallelLockMap != null && !loader.faultlineIsSerial;
        var lock = isParallel ? loader.parallelLockMap.get(name) : loader;
        return lock != null && Thread.holdsLock(lock);
    }

    /// Likewise, a package may be defined only because an earlier process needed it.
    @Hidden
    @InPlaceOf(ClassLoader.class)
    public static Package getDefinedPackage(ClassLoader loader, String name) {
        var found = loader.getDefinedPackage(name);
        if (found != null
                && loader.faultlineReuse instanceof ReusedLoader reused
                && !reused.hasUsedPackage(name)) {
            invalidateRunIfReused(loader);
        }
        return found;
    }

    @Hidden
    @InPlaceOf(ClassLoader.class)
    public static Stream<Package> packages(ClassLoader loader) {
        invalidateRunIfReused(loader);
        return loader.packages();
    }

    private static void invalidateRunIfReused(ClassLoader loader) {
        if (loader.faultlineReuse instanceof ReusedLoader reused && !reused.isFirstUse()) {
            reused.reuseCallbacks.invalidateRun();
        }
    }

    /// A loader can have only one module for the proxies of a given name.
    @Hidden
    @InPlaceOf(value = Modules.class, in = "java.lang.reflect.Proxy")
    public static Module defineModule(ClassLoader loader, ModuleDescriptor descriptor, URI uri) {
        var reused = ReusedLoader.of(loader);
        var module = reused == null ? null : reused.proxyModules.get(descriptor.name());
        if (module == null) {
            module = Modules.defineModule(loader, descriptor, uri);
        }
        if (reused != null) {
            reused.proxyModules.put(descriptor.name(), module);
        }
        return module;
    }

    /// Access that a program obtains at run time cannot be taken back. The package that Flight
    /// Recorder exports is used only by the code that the JVM adds to event classes.
    @Hidden
    @InPlaceOf(Module.class)
    public static void implAddExportsOrOpens(
            Module module, String name, Module to, boolean isOpen, boolean tellsJvm) {
        if (ClassGuards.hasDefinedGuardedClass
                && module.getLayer() != null
                && to != null
                && !to.isNamed()
                && !"jdk.jfr.internal.event".equals(name)) {
            var reused = ReusedLoader.of(to.getClassLoader());
            if (reused != null) {
                reused.reuseCallbacks.retire();
            }
        }
        module.implAddExportsOrOpens(name, to, isOpen, tellsJvm);
    }
}
