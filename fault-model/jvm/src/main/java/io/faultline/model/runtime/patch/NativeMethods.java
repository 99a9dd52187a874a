package io.faultline.model.runtime.patch;

import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Classifies the JDK's native methods, through which a simulated program could reach the real
/// machine, using an allowlist.
///
/// A method that is neither [replaced][Replacements] nor known to be harmless is *unknown*. Calling
/// it aborts the run, except that methods that only measure the JVM or machine return 0.
public final class NativeMethods {

    /// The methods that only compute, return the same JVM data in every run, or work on files.
    private static final Pattern HARMLESS_METHODS =
            Pattern.compile(
                    String.join(
                            "|",
                            "java/io/.*",
                            "java/lang/(Class|ClassLoader|Double|Float|Module|NullPointerException)\\..*",
                            "java/lang/(Object|ProcessEnvironment|Runtime|Stack.*|String|Throwable)\\..*",
                            "java/lang/(System|Thread|VirtualThread)\\..*",
                            "java/lang/(invoke|ref|reflect)/.*",
                            "java/net/InetAddress\\.isIPv.*",
                            "java/nio/MappedMemoryUtils\\..*",
                            "java/util/zip/.*",
                            "jdk/internal/(io|jimage|loader|perf|reflect|util)/.*",
                            "jdk/internal/misc/Signal\\.findSignal0",
                            "jdk/internal/misc/(CDS|PreviewFeatures|ScopedMemoryAccess|VM)\\..*",
                            "jdk/internal/misc/Unsafe\\.(?!getLoadAverage0).*",
                            "jdk/internal/vm/.*",
                            "com/sun/management/internal/(DiagnosticCommandImpl|Flag)\\..*",
                            "sun/management/Memory(Manager|Pool)?Impl\\.getMemory(Managers|Pools)0",
                            "sun/management/VMManagementImpl\\.getVersion0",
                            "sun/nio/ch/(FileDispatcherImpl|IOUtil|UnixFileDispatcherImpl)\\..*",
                            "sun/nio/ch/(NativeThread|UnixDispatcher)\\..*",
                            "sun/nio/fs/(LinuxNativeDispatcher|Unix.*)\\..*",
                            ".*\\.(initIDs|initNative|init|registerNatives)"));

    /// The methods that measure the JVM or the machine. They return 0 or false in programs, since a
    /// value that varies between runs would reach logs and decisions.
    private static final Pattern MEASUREMENT_METHODS =
            Pattern.compile(
                    "sun/management/.*|com/sun/management/internal/.*"
                        + "|jdk/internal/platform/.*|jdk/internal/misc/Unsafe\\.getLoadAverage0");

    private final Set<String> unknownMethods = new HashSet<>();

    /// Registers the native methods of a class.
    void add(ClassModel type) {
        for (var method : type.methods()) {
            if (method.flags().has(AccessFlag.NATIVE)) {
                var name = type.thisClass().asInternalName() + "." + method.methodName();
                if (!HARMLESS_METHODS.matcher(name).matches()) {
                    unknownMethods.add(name);
                }
            }
        }
    }

    /// Whether a method that is [unknown][#isUnlistedNative] can return 0 instead.
    static boolean measuresJvmOrMachine(String owner, String method) {
        return MEASUREMENT_METHODS.matcher(owner + "." + method).matches();
    }

    /// Whether a method is native and not known to be harmless.
    ///
    /// @param owner an internal name
    boolean isUnlistedNative(String owner, String method) {
        return unknownMethods.contains(owner + "." + method);
    }
}
