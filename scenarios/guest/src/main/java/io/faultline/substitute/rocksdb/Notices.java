package io.faultline.substitute.rocksdb;

import io.faultline.jdk.GuestReport.RequestUnsupported;
import io.faultline.jdk.GuestReport.SubstituteStarted;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/// The lines that the substitute prints, and the reports that it sends with them.
final class Notices {
    private static final String NAME = "Faultline's substitute for RocksDB";

    private Notices() {}

    static void announceStart() {
        printToRawStderr(NAME + ", built on the simulated disk");
        new SubstituteStarted().send();
    }

    /// Makes the run inconclusive, and returns the message for the caller.
    static String reportUnsupported(String feature, String detail) {
        var text = NAME + " does not support " + feature + ": " + detail;
        var line = String.join(" ", text.strip().split("\\s+"));
        printToRawStderr(line);
        new RequestUnsupported(line).send();
        return line;
    }

    /// Bypasses `System.err`, which an application may have redirected to its log.
    private static void printToRawStderr(String line) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                .println(line);
    }
}
