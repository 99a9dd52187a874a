package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.file.FileType;
import io.faultline.supervisor.file.MountTable.Location;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// The binary that `execve(2)` loads for a path. The supervisor resolves the interpreter of a
/// script, because the real kernel would look for it outside the host.
///
/// @param leading for a script, the words that replace the first argument; else empty
record ExecutableFile(Location location, List<String> leading) {

    /// `BINPRM_BUF_SIZE`, and how many scripts may interpret each other.
    private static final int FIRST_LINE = 256;

    private static final int MOST_SCRIPTS = 4;
    private static final int OWNER_EXECUTE = 0x40;

    /// @throws ErrnoException as `execve` fails
    static ExecutableFile find(Kernel kernel, GuestProcess process, String path) {
        var leading = new ArrayList<>(List.of(path));
        for (int scripts = 0; scripts <= MOST_SCRIPTS; scripts++) {
            var location =
                    kernel.mounts()
                            .resolve(
                                    process.directory,
                                    kernel.systemFiles().followLink(process, leading.getFirst()),
                                    true);
            var start = start(kernel, location);
            if (!start.startsWith("#!")) {
                ErrnoException.failIf(!start.startsWith("\177ELF"), Errno.ENOEXEC);
                return new ExecutableFile(location, scripts == 0 ? List.of() : leading);
            }
            // All text after the interpreter is one argument.
            leading.addAll(
                    0,
                    List.of(
                            start.substring(2)
                                    .split("\n", 2)[0]
                                    .replaceAll("^[ \t]+|[ \t]+$", "")
                                    .split("[ \t]+", 2)));
        }
        throw new ErrnoException(Errno.ELOOP);
    }

    private static String start(Kernel kernel, Location location) {
        var stat = kernel.files().stat(location);
        ErrnoException.failIf(
                !FileType.REGULAR.isOf(stat) || (stat.mode() & OWNER_EXECUTE) == 0, Errno.EACCES);
        var file = kernel.files().open(location, OpenFlags.READ_ONLY, 0);
        file.retain();
        try {
            return new String(file.readAt(0, FIRST_LINE), StandardCharsets.UTF_8);
        } finally {
            file.release();
        }
    }

    /// Whether guests know the binary by another name than the real kernel does.
    boolean hasPrivatePath() {
        return !location.name().equals(location.real());
    }
}
