package io.faultline.supervisor.ptrace;

import io.faultline.linux.Errno;
import io.faultline.linux.abi.Resource;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.InstructionSet;
import io.faultline.supervisor.arch.Registers;
import io.faultline.supervisor.arch.StoppedThread;
import io.faultline.supervisor.arch.SystemCall;

import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/// Controls one real guest thread through `ptrace(2)`: resumes it, reads its registers, injects
/// system calls and sets their results. The thread is stopped except during these methods.
public final class Tracee {
    /// The size of `siginfo_t`.
    public static final int SIGNAL_INFO_SIZE = 128;

    /// Reserved for [#requestStop].
    public static final int SIGSTOP = 19;

    static final int SIGTRAP = 5;

    /// The `si_code` of a single step.
    static final int TRAP_TRACE = 2;

    private static final MethodHandle RAW_SYSCALL =
            RealSystem.downcallHandle("syscall", 3, Linker.Option.firstVariadicArg(1));

    private static final int PEEKTEXT = 1;
    private static final int POKETEXT = 4;
    private static final int CONT = 7;
    private static final int SINGLESTEP = 9;
    private static final int SYSCALL = 24;
    private static final int GETEVENTMSG = 0x4201;
    private static final int GETSIGINFO = 0x4202;
    private static final int SETSIGINFO = 0x4203;
    private static final int SEIZE = 0x4206;
    private static final int INTERRUPT = 0x4207;
    private static final int GETSIGMASK = 0x420A;
    private static final int SETSIGMASK = 0x420B;

    /// `PTRACE_O_` `TRACESYSGOOD`, `TRACEFORK`, `TRACEVFORK`, `TRACECLONE`, `TRACEEXEC`,
    /// `TRACEEXIT`, `TRACESECCOMP` and `EXITKILL`.
    private static final int PTRACE_OPTIONS = 0x10_00DF;

    private static final int WAIT_ALL = 0x4000_0000;
    private static final int SIGKILL = 9;
    private static final int ERESTARTSYS = 512;

    private final RealSystem realSystem;
    private final int tid;
    private final GuestMemory memory;
    private final StoppedThread state;

    /// As the guest has left them.
    private Registers registers;

    /// The address of a system call instruction, for calls that the supervisor injects.
    private long syscallInstructionAddress;

    /// Whether it is stopped at the entry of a call, which can still be replaced.
    private boolean isAtSyscallEntry;

    private boolean isFiltered;
    private Tracee clone;

    /// The processor to which [ProcessorAffinity] has pinned it; -1 for none.
    int pinnedProcessor = -1;

    Tracee(RealSystem realSystem, int tid, boolean isFiltered) {
        this.realSystem = realSystem;
        this.tid = tid;
        this.isFiltered = isFiltered;
        this.memory = new GuestMemory(realSystem, tid);
        this.state = new ThreadState(realSystem, this);
    }

    /// The real thread id.
    public int tid() {
        return tid;
    }

    public GuestMemory memory() {
        return memory;
    }

    public Registers registers() {
        return registers;
    }

    /// Attaches to a running process, and stops it at the entry of its next system call.
    void seize() {
        realSystem.checkedCall(SystemCall.PTRACE, SEIZE, tid, 0, PTRACE_OPTIONS);
        ptrace(INTERRUPT, 0, 0);
        awaitStop();
        do {
            resumeUntil(SYSCALL, PtraceStop::isSystemCallStop);
            loadRegisters();
        } while (!registers.isAtCallEntry());
        isAtSyscallEntry = true;
    }

    void markFilterInstalled() {
        isFiltered = true;
    }

    /// Runs the guest's code until the next stop.
    ///
    /// @param signal to deliver; 0 for none
    public PtraceStop resume(int signal) {
        var stop = resumeAndAwaitStop(CONT, signal);
        isAtSyscallEntry = stop.isSeccompStop();
        if (isAtSyscallEntry) {
            loadRegisters();
        }
        return stop;
    }

    /// Makes the running thread stop with [#SIGSTOP]. Any thread may call this.
    public void requestStop() {
        try {
            long _ =
                    (long)
                            RAW_SYSCALL.invokeExact(
                                    (long) SystemCall.TKILL.number(), (long) tid, (long) SIGSTOP);
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    PtraceStop singleStep() {
        return resumeAndAwaitStop(SINGLESTEP, 0);
    }

    StoppedThread state() {
        return state;
    }

    /// Makes the thread continue at an address.
    void jumpTo(long address) {
        writeRegisters(registers.copy().jumpToCall(address, 0));
        isAtSyscallEntry = false;
    }

    /// Makes the real kernel execute a call for this thread. The thread then needs [#finishCall] or
    /// [#restartCall].
    ///
    /// @return the result, or a negated error number
    public long execute(SystemCall call, long... arguments) {
        advanceToCallEntry();
        writeRegisters(registers.copy().replaceCall(call, arguments));
        isAtSyscallEntry = false;
        var stop = resumeAndAwaitStop(SYSCALL, 0);
        if (stop.isForkOrCloneEvent()) {
            adoptClone((int) eventMessage());
        }
        if (!stop.isSystemCallStop()) {
            requireAlive(stop);
            resumeUntil(SYSCALL, PtraceStop::isSystemCallStop);
        }
        var after = readRegisters();
        if (stop.isExecEvent()) {
            registers = after;
        }
        return after.callResult();
    }

    /// Makes the real kernel execute a call while the thread is stopped at a signal, and leaves the
    /// thread as it was.
    public long executePreservingState(SystemCall call, long... arguments) {
        registers = readRegisters();
        long result = execute(call, arguments);
        writeRegisters(registers);
        return result;
    }

    /// From now on, the calls that can change a shared mapping stop in all threads of the process.
    public void interceptMappingChanges() {
        long result = SeccompFilter.interceptingMappingChanges().install(this);
        if (result != 0) {
            throw new IllegalStateException(
                    "cannot add a seccomp filter: " + Errno.message((int) -result));
        }
    }

    /// Sets a soft limit of the real process.
    ///
    /// @return 0, or a negated error number if the real hard limit is lower
    public long setSoftLimit(Resource resource, long soft) {
        realSystem.call(SystemCall.PRLIMIT64, tid, resource.number(), 0, realSystem.words());
        return realSystem.call(
                SystemCall.PRLIMIT64,
                tid,
                resource.number(),
                realSystem.words(soft, realSystem.readWords(2)[1]),
                0);
    }

    /// The address of its `struct robust_list_head`; 0 if it has none.
    public long robustListAddress() {
        long result =
                realSystem.call(
                        SystemCall.GET_ROBUST_LIST,
                        tid,
                        realSystem.words(),
                        realSystem.words() + Long.BYTES);
        return result < 0 ? 0 : realSystem.readWords(1)[0];
    }

    /// Brings the thread to the entry of a harmless call, without running any of its own code.
    private void advanceToCallEntry() {
        if (!isAtSyscallEntry) {
            long mask = signalMask();
            setSignalMask(-1);
            writeRegisters(
                    registers
                            .copy()
                            .jumpToCall(syscallInstructionAddress, SystemCall.GETPID.number()));
            resumeUntil(
                    isFiltered ? CONT : SYSCALL,
                    isFiltered ? PtraceStop::isSeccompStop : PtraceStop::isSystemCallStop);
            setSignalMask(mask);
        }
    }

    private void adoptClone(int child) {
        clone = new Tracee(realSystem, child, true);
        clone.awaitStop();
        clone.loadRegisters();
        clone.writeRegisters(clone.registers.withArgumentsOf(registers));
    }

    /// The thread that the last executed `clone` has created. It has not run yet.
    public Tracee lastClone() {
        return clone;
    }

    /// After `execve`, names a system call instruction in the new program.
    void setCallAddress(long address) {
        syscallInstructionAddress = address;
    }

    /// Makes the intercepted call return a result.
    public void finishCall(long result) {
        writeRegisters(registers.copy().withResult(result));
        isAtSyscallEntry = false;
    }

    /// Makes the thread repeat the intercepted call.
    public void restartCall() {
        writeRegisters(
                registers
                        .copy()
                        .jumpToCall(registers.callInstructionAddress(), registers.callNumber()));
        isAtSyscallEntry = false;
    }

    /// Lets a pending signal interrupt the intercepted call. Linux then restarts the call or fails
    /// it with `EINTR`, depending on the handler's `SA_RESTART`.
    ///
    /// The thread is left inside the kernel's signal handling, which restarts the call if the
    /// signal is gone by then.
    public void interruptSyscall() {
        // Where the result overwrites the first argument, a restart takes that from this call.
        execute(SystemCall.GETPID, registers.argument(0));
        writeRegisters(registers.copy().withRestartableResult(-ERESTARTSYS));
        ptrace(INTERRUPT, 0, 0);
        resumeUntil(CONT, PtraceStop::isInterruptStop);
    }

    /// Ends this thread alone. It must not be the first thread of its process.
    public void exitThread() {
        advanceToCallEntry();
        writeRegisters(registers.copy().replaceCall(SystemCall.EXIT, 0));
        ptrace(CONT, 0, 0);
        reap();
    }

    /// Kills the whole process. Each of its threads must then be [reaped][#reap], the first one
    /// last.
    public void killProcess() {
        realSystem.call(SystemCall.KILL, tid, SIGKILL);
    }

    /// Resumes a dying thread, if it is stopped.
    public void resumeDyingThread() {
        realSystem.call(SystemCall.PTRACE, CONT, tid, 0, 0);
    }

    /// Waits until a dying thread is gone.
    public void reap() {
        while (!awaitStop().isThreadGone()) {
            resumeDyingThread();
        }
    }

    /// The wait status of a process whose thread has stopped at its exit.
    public int exitStatus(PtraceStop stop) {
        return stop.isThreadGone() ? stop.waitStatus() : (int) eventMessage();
    }

    /// If the thread's `SIGSEGV` is the trap of an instruction, completes that instruction.
    ///
    /// @param counter the value of the processor's counter
    public InstructionSet.Trap emulateTrappedInstruction(long counter) {
        return Abi.INSTRUCTION_SET.emulateTrappedInstruction(state, counter);
    }

    /// Overwrites code, which the thread itself cannot write.
    public void patchCode(long address, byte[] code) {
        for (int done = 0; done < code.length; done += Long.BYTES) {
            ptrace(PEEKTEXT, address + done, realSystem.words());
            var word = Abi.structBuffer(Long.BYTES).putLong(0, realSystem.readWords(1)[0]);
            word.put(code, done, Math.min(Long.BYTES, code.length - done));
            ptrace(POKETEXT, address + done, word.getLong(0));
        }
    }

    /// The blocked signals; bit 0 stands for signal 1.
    public long signalMask() {
        ptrace(GETSIGMASK, Long.BYTES, realSystem.words());
        return realSystem.readWords(1)[0];
    }

    public void setSignalMask(long mask) {
        ptrace(SETSIGMASK, Long.BYTES, realSystem.words(mask));
    }

    /// The `si_code` of the signal at which it has stopped.
    public int signalCode() {
        ptrace(GETSIGINFO, 0, realSystem.words());
        return (int) realSystem.readWords(2)[1];
    }

    /// Replaces the `siginfo_t` of the signal at which it has stopped.
    public void setSignalInfo(ByteBuffer info) {
        var words = new long[SIGNAL_INFO_SIZE / Long.BYTES];
        info.rewind().asLongBuffer().get(words);
        ptrace(SETSIGINFO, 0, realSystem.words(words));
    }

    private long eventMessage() {
        ptrace(GETEVENTMSG, 0, realSystem.words());
        return realSystem.readWords(1)[0];
    }

    private void resumeUntil(int how, Predicate<PtraceStop> target) {
        for (var stop = resumeAndAwaitStop(how, 0);
                !target.test(stop);
                stop = resumeAndAwaitStop(how, 0)) {
            requireAlive(stop);
        }
    }

    private void requireAlive(PtraceStop stop) {
        if (stop.isExit()) {
            throw externalKillException();
        }
    }

    /// The failure of a run whose guest was killed by something other than the simulation.
    public IllegalStateException externalKillException() {
        return new IllegalStateException(
                "the real process "
                        + tid
                        + " was killed from outside the simulation, possibly for lack of memory");
    }

    private PtraceStop resumeAndAwaitStop(int how, int signal) {
        ptrace(how, 0, signal);
        return awaitStop();
    }

    private PtraceStop awaitStop() {
        long result =
                realSystem.fastCall(SystemCall.WAIT4, tid, realSystem.words(), WAIT_ALL, 0, 0);
        return new PtraceStop(result < 0 ? SIGKILL : (int) realSystem.readWords(1)[0]);
    }

    private void loadRegisters() {
        registers = readRegisters();
        syscallInstructionAddress = registers.callInstructionAddress();
    }

    Registers readRegisters() {
        return Abi.ARCHITECTURE.readRegisters(state);
    }

    private void writeRegisters(Registers values) {
        values.writeTo(state);
    }

    void ptrace(int request, long address, long data) {
        long result = realSystem.fastCall(SystemCall.PTRACE, request, tid, address, data, 0);
        if (result == -Errno.ESRCH) {
            throw externalKillException();
        }
        if (result < 0) {
            throw new IllegalStateException(
                    "ptrace request 0x%x has failed: %s"
                            .formatted(request, Errno.message((int) -result)));
        }
    }
}
