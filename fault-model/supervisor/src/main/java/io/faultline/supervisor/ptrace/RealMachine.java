package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.amd64.Cpuid;
import io.faultline.supervisor.amd64.SystemCall;

import java.util.HashMap;
import java.util.List;

/// The properties of this machine that can change how a seed of a native program runs.
///
/// @param kernel the release of Linux
/// @param model the name of the processor
/// @param trapsCpuid whether guests see the fixed processor of [Cpuid] instead
public record RealMachine(String kernel, String model, boolean trapsCpuid) {

    /// The code of `arch_prctl(2)`.
    static final int ARCH_SET_CPUID = 0x1012;

    private static final class Current {
        private static final RealMachine MACHINE = examine();
    }

    public static RealMachine current() {
        return Current.MACHINE;
    }

    private static RealMachine examine() {
        try (var real = new RealSystem()) {
            var fields = new HashMap<String, String>();
            for (var line : real.readText("/proc/cpuinfo").split("\n")) {
                int colon = line.indexOf(':');
                if (colon < 0) {
                    break; // The first processor's entry ends here.
                }
                fields.put(line.substring(0, colon).strip(), line.substring(colon + 1).strip());
            }
            // Allowing the instruction changes nothing, but fails unless it could be forbidden.
            boolean canTrap = real.call(SystemCall.ARCH_PRCTL, ARCH_SET_CPUID, 1) == 0;
            var flags = List.of(fields.getOrDefault("flags", "").split(" "));
            return new RealMachine(
                    System.getProperty("os.version"),
                    fields.getOrDefault("model name", "unknown")
                            + ", family "
                            + fields.get("cpu family")
                            + ", model "
                            + fields.get("model"),
                    canTrap && flags.containsAll(Cpuid.REQUIRED_FLAGS));
        }
    }

    /// The processor that guests see.
    public String processor() {
        return trapsCpuid ? "the fixed " + Cpuid.NAME + " processor" : "the real " + model;
    }
}
