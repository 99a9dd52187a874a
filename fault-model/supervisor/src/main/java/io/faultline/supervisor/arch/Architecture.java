package io.faultline.supervisor.arch;

import io.faultline.linux.StatLayout;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/// Everything that the supervisor must know about Linux on one kind of processor.
public interface Architecture {

    /// The names of a processor.
    ///
    /// @param display as in messages
    /// @param jvm the value of `os.arch`
    /// @param machine what `uname` reports
    /// @param image its architecture in the OCI image specification
    /// @param variant the variant of images that runs on every such processor
    record Names(String display, String jvm, String machine, String image, String variant) {}

    /// The flags of `open(2)` whose values differ between processors.
    record OpenBits(int direct, int directory, int noFollow) {}

    /// @param audit the `AUDIT_ARCH_` value that a seccomp filter sees
    /// @param epollEventSize that of `struct epoll_event`, which ends with its data
    /// @param cloneChildTid the index of the argument of `clone` that points to the child's id
    /// @param signalFrame the size of a signal frame that guests are told, unless it is larger
    record Conventions(
            int audit,
            OpenBits open,
            StatLayout stat,
            int epollEventSize,
            int cloneChildTid,
            long signalFrame) {}

    /// The real processor.
    ///
    /// @param fixed the name of the processor that guests see instead, if its features can be
    ///   hidden
    record Processor(String model, Optional<String> fixed) {}

    /// Makes system calls in one process.
    @FunctionalInterface
    interface Caller {
        /// @return the result, or a negated error number
        long call(SystemCall call, long... arguments);
    }

    /// The supported architectures.
    static List<Architecture> all() {
        return ServiceLoader.load(Architecture.class, Architecture.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    Names names();

    /// Whether programs have run under the supervisor only on an emulator of this processor.
    boolean isExperimental();

    /// The oldest release of Linux that has everything that the supervisor needs.
    String oldestKernel();

    Conventions conventions();

    /// [SystemCall#ABSENT] for a call that it lacks, or whose number all processors share.
    int number(SystemCall call);

    InstructionSet instructions();

    Registers readRegisters(StoppedThread thread);

    /// Variables that keep runtimes away from features that cannot be hidden otherwise.
    Map<String, String> environment();

    /// @param cpuinfo the fields of the first entry in `/proc/cpuinfo`
    /// @param self makes calls in the supervisor's own process
    Processor examine(Map<String, String> cpuinfo, Caller self);

    /// The value of `AT_HWCAP` that guests see instead of the real one.
    long capabilities(long real);

    /// Restores the traps that `execve` has removed from a process.
    ///
    /// @return 0, or a negated error number
    long confineProgram(Caller guest, Processor processor);
}
