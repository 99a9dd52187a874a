package io.faultline.model.runtime.patch;

import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// The native methods of the JDK: all that it knows of the world outside comes from them.
///
/// What is neither [replaced][Replacements] nor harmless is unknown, and a program that calls it is
/// refused: it could see the real machine, or do something that is no part of the run.
public final class NativeMethods {

    /// Those that compute something, ask the JVM for what is the same in every run, or work on
    /// files.
    private static final Pattern HARMLESS =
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

    /// Those that measure the JVM or the machine. What they return is 0 or false in programs: a
    /// number that changes from run to run would get into logs, and into what is decided.
    private static final Pattern MEASURING =
            Pattern.compile(
                    "sun/management/.*|com/sun/management/internal/.*"
                        + "|jdk/internal/platform/.*|jdk/internal/misc/Unsafe\\.getLoadAverage0");

    private final Set<String> unknown = new HashSet<>();

    /// Looks for native methods in a class.
    void add(ClassModel type) {
        for (var method : type.methods()) {
            if (method.flags().has(AccessFlag.NATIVE)) {
                var name = type.thisClass().asInternalName() + "." + method.methodName();
                if (!HARMLESS.matcher(name).matches()) {
                    unknown.add(name);
                }
            }
        }
    }

    /// Whether a method that is [unknown][#isUnknown] can return 0 instead.
    static boolean isMeasuring(String owner, String method) {
        return MEASURING.matcher(owner + "." + method).matches();
    }

    /// Whether it is not known what a method does to the world outside.
    ///
    /// @param owner an internal name
    boolean isUnknown(String owner, String method) {
        return unknown.contains(owner + "." + method);
    }
}
