package io.faultline.substitute;

import io.faultline.jdk.GuestReport.RequestUnsupported;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// The Java stand-ins for native services (PostgreSQL, Redis and RocksDB) that run in a simulation.
/// Defines the lines that each prints at startup and for an unsupported request.
///
/// The RocksDB substitute runs inside a user's program, so each call and field access in
/// [#printBanner] and [#reportUnsupported] is a preemption point of that program.
public enum Substitute {
    POSTGRES("PostgreSQL", "H2"),
    REDIS("Redis", "jedis-mock"),
    /// Runs inside a program instead of on a separate host.
    ROCKSDB("RocksDB", "the simulated disk");

    private final String serviceName;
    private final String underlyingLibrary;

    Substitute(String serviceName, String underlyingLibrary) {
        this.serviceName = serviceName;
        this.underlyingLibrary = underlyingLibrary;
    }

    /// Printed at every start.
    public String startupBanner() {
        return "Faultline's substitute for " + serviceName + ", built on " + underlyingLibrary;
    }

    /// Tells the reader of a summary or report what was substituted on a host.
    public String substitutionNotice(String host) {
        return this == ROCKSDB
                ? host + " uses Faultline's substitute for RocksDB, not the native library"
                : host + " is " + startupBanner() + ", not the real server";
    }

    /// The beginning of every line about an unsupported request.
    private String unsupportedPrefix() {
        return "Faultline's substitute for " + serviceName + " does not support ";
    }

    /// Prints and reports that a request is unsupported, which makes the run inconclusive.
    ///
    /// @param what the missing feature
    /// @param request the statement or command
    /// @return the message for the client
    public String reportUnsupported(String what, String request) {
        var line =
                String.join(
                        " ", (unsupportedPrefix() + what + ": " + request).strip().split("\\s+"));
        printToRawStderr(line);
        new RequestUnsupported(line).send();
        return line;
    }

    /// Prints the banner.
    public void printBanner() {
        printToRawStderr(startupBanner());
    }

    /// Bypasses `System.err`, which an application may have redirected to its log.
    private static void printToRawStderr(String line) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                .println(line);
    }
}
