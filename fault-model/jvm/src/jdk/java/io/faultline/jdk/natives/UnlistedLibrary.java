package io.faultline.jdk.natives;

import io.faultline.jdk.Limitations;

import java.io.File;
import java.util.List;
import java.util.regex.Pattern;

/// Thrown when a simulated program loads a JNI library that is neither built in nor listed in
/// `nativeLibraries`. The library's imports determine which workaround the error suggests.
@SuppressWarnings("serial")
final class UnlistedLibrary extends RuntimeException {

    /// The file name without `lib`, the version, and the random part of a temporary file.
    private static final Pattern LIBRARY_STEM_PATTERN = Pattern.compile("(?:lib)?([A-Za-z_]+).*");

    /// A library that imports one of these almost certainly calls it. Others, such as `fopen`, are
    /// often for diagnostics only.
    private static final List<String> UNSUPPORTED_IMPORTS =
            List.of("pthread_create", "socket", "epoll_wait", "fork");

    /// Null if the library is likely to work once it is listed.
    private final String unsupportedImport;

    UnlistedLibrary(List<SharedObject.Import> imports) {
        super(null, null, false, false);
        var names = imports.stream().map(it -> Libc.name(it.name())).toList();
        unsupportedImport =
                UNSUPPORTED_IMPORTS.stream().filter(names::contains).findFirst().orElse(null);
    }

    /// Records the refusal, and returns the error for the program.
    UnsatisfiedLinkError recordRefusal(String file) {
        var stem = LIBRARY_STEM_PATTERN.matcher(new File(file).getName());
        var name = stem.matches() ? stem.group(1) : new File(file).getName();
        var why =
                unsupportedImport == null
                        ? "is not allowed by default; set nativeLibraries: [" + name + "]"
                        : "uses "
                                + unsupportedImport
                                + " and so cannot run in virtual time; configure the program to use"
                                + " a Java implementation instead, or run it on a stock JVM with"
                                + " 'command: [java, ...]' (experimental)";
        // Netty probes for its transports and for OpenSSL in static initialisers.
        return Limitations.recordRefusal(
                name.contains("netty")
                        ? Limitations.Kind.OPTIONAL_LIBRARY
                        : Limitations.Kind.LIBRARY,
                "needs the JNI library " + name + ", which " + why,
                JniLibraries.loadFailure(file, "it " + why, null));
    }
}
