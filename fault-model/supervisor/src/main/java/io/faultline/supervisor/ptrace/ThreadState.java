package io.faultline.supervisor.ptrace;

import io.faultline.linux.ErrnoException;
import io.faultline.supervisor.arch.StoppedThread;

/// Reads and writes the registers and the memory of a stopped thread, for the code of an
/// [io.faultline.supervisor.arch.Architecture].
record ThreadState(RealSystem realSystem, Tracee tracee) implements StoppedThread {
    private static final int GETREGSET = 0x4204;
    private static final int SETREGSET = 0x4205;

    @Override
    public long[] readRegisterSet(int type, int words) {
        tracee.ptrace(GETREGSET, type, realSystem.iovecAddress(words));
        return realSystem.readWords(words);
    }

    @Override
    public void writeRegisterSet(int type, long... words) {
        realSystem.words(words);
        tracee.ptrace(SETREGSET, type, realSystem.iovecAddress(words.length));
    }

    @Override
    public byte[] read(long address, int length) {
        return tracee.memory().readZeroFillingUnmapped(address, length);
    }

    @Override
    public boolean write(long address, byte[] bytes) {
        try {
            tracee.memory().write(address, bytes, 0, bytes.length);
            return true;
        } catch (ErrnoException _) {
            return false;
        }
    }
}
