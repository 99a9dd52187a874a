import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Memory;
import com.sun.jna.Native;

/// Uses JNA's memory, an interface mapping and a direct mapping.
class Caller {
    public interface C extends Library {
        int gethostname(byte[] name, long size);

        int open(String path, int flags) throws LastErrorException;

        int fork();
    }

    static native int getpid();

    public static void main(String[] args) throws InterruptedException {
        try (var memory = new Memory(64)) {
            long before = memory.getLong(8);
            memory.setLong(8, 42);
            System.out.println("memory holds " + before + ", then " + memory.getLong(8));
        }
        Native.register(Caller.class, "c");
        var c = Native.load("c", C.class);
        var name = new byte[64];
        c.gethostname(name, name.length);
        boolean isSame = getpid() == ProcessHandle.current().pid();
        System.out.println("same process: " + isSame + ", host " + Native.toString(name));
        try {
            c.open("/missing", 0);
        } catch (LastErrorException e) {
            System.out.println("errno " + e.getErrorCode());
        }
        try {
            c.fork();
        } catch (UnsatisfiedLinkError e) {
            System.out.println(e.getMessage());
        }
        Thread.currentThread().join();
    }
}
