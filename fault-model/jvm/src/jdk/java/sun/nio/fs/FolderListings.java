package sun.nio.fs;

import io.faultline.jdk.InPlaceOf;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/// Has programs find the files of a folder in order of name, and not as the real file system has
/// them.
public final class FolderListings {

    /// What has not been said yet, by the number of the open folder.
    private static final Map<Long, Queue<byte[]>> OPEN = new HashMap<>(); // looked up alone

    private FolderListings() {}

    @InPlaceOf(UnixNativeDispatcher.class)
    public static byte[] readdir(long folder) throws UnixException {
        if (!ProgramThreads.isHere()) {
            return UnixNativeDispatcher.readdir(folder);
        }
        var names = OPEN.get(folder);
        if (names == null) {
            names = read(folder);
            OPEN.put(folder, names);
        }
        return names.poll();
    }

    private static Queue<byte[]> read(long folder) throws UnixException {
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
            OPEN.remove(folder);
        }
        UnixNativeDispatcher.closedir(folder);
    }
}
