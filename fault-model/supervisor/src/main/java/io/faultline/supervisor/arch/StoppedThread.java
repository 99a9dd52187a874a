package io.faultline.supervisor.arch;

/// The registers and the memory of a thread that is stopped under `ptrace`.
public interface StoppedThread {

    /// `NT_PRSTATUS`.
    int NT_PRSTATUS = 1;

    /// `NT_PRFPREG`.
    int NT_PRFPREG = 2;

    /// The first words of a register set, as from `PTRACE_GETREGSET`.
    long[] readRegisterSet(int type, int words);

    void writeRegisterSet(int type, long... words);

    /// Zeros stand for memory that is not mapped.
    byte[] read(long address, int length);

    /// @return false if the thread could not write there either
    boolean write(long address, byte[] bytes);
}
