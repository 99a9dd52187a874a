package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/// Sorts directory listings (`readdir`) by name for simulated programs, since the order of the real
/// file system is nondeterministic.
public final class FolderListings {

    /// The entries not yet returned, by directory handle.
    private static final Map<Long, Queue<byte[]>> REMAINING_ENTRIES =
            new HashMap<>(); // never iterated

    private FolderListings() {}

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] readdir(long folder) throws UnixException {
        if (!ProgramThreads.isHere()) {
            return UnixNativeDispatcher.readdir(folder);
        }
        var names = REMAINING_ENTRIES.get(folder);
        if (names == null) {
            names = readSortedNames(folder);
            REMAINING_ENTRIES.put(folder, names);
        }
        return names.poll();
    }

    private static Queue<byte[]> readSortedNames(long folder) throws UnixException {
        var names = new ArrayList<byte[]>();
        for (var name = UnixNativeDispatcher.readdir(folder);
                name != null;
                name = UnixNativeDispatcher.readdir(folder)) {
            names.add(name);
        }
        names.sort(Arrays::compareUnsigned);
        return new ArrayDeque<>(names);
    }

    @InPlaceOf(UnixNativeDispatcher.class)
    public static void closedir(long folder) throws UnixException {
        if (ProgramThreads.isHere()) {
            REMAINING_ENTRIES.remove(folder);
        }
        UnixNativeDispatcher.closedir(folder);
    }
}
