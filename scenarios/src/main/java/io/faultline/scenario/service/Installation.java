package io.faultline.scenario.service;

import io.faultline.report.text.ShellWords;

import java.nio.file.Path;

/// A build of a native server on this machine.
///
/// @param executable in its real directory
/// @param product such as `PostgreSQL` or `Valkey`
public record Installation(Path executable, String product, String version) {
    /// The directory that holds its programs, libraries and data files.
    public Path home() {
        var directory = executable.getParent();
        boolean isBin = directory.endsWith("bin") || directory.endsWith("sbin");
        return isBin && (directory.getNameCount() > 2 || directory.startsWith("/usr"))
                ? directory.getParent()
                : directory;
    }

    /// Whether its version is a given one, or begins with its numbers.
    public boolean is(String wanted) {
        return (version + ".").startsWith(wanted + ".");
    }

    int major() {
        return Integer.parseInt(version.substring(0, version.indexOf('.')));
    }

    /// Another of its programs, quoted for a shell.
    String tool(String name) {
        return ShellWords.quoted(executable.resolveSibling(name).toString());
    }

    @Override
    public String toString() {
        return product + " " + version;
    }
}
