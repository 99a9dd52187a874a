package io.faultline.model.runtime.net;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the `/etc/hosts` in a program's root directory.
public final class HostsFile {

    private HostsFile() {}

    /// Returns its text, or an empty string if it is missing, unreadable or outside the root.
    public static String read(Path root) {
        var file = root.resolve("etc/hosts");
        try {
            return Files.isRegularFile(file) && file.toRealPath().startsWith(root.toRealPath())
                    ? Files.readString(file, StandardCharsets.ISO_8859_1)
                    : "";
        } catch (IOException _) {
            return ""; // The C library also goes on to DNS.
        }
    }
}
