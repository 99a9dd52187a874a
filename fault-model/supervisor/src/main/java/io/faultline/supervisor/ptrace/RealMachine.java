package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.Architecture;

import java.util.HashMap;

/// The properties of this machine that can change how a seed of a native program runs.
///
/// @param kernel the release of Linux
public record RealMachine(String kernel, Architecture.Processor real) {

    private static final class Current {
        private static final RealMachine MACHINE = examine();
    }

    public static RealMachine current() {
        return Current.MACHINE;
    }

    private static RealMachine examine() {
        try (var system = new RealSystem()) {
            var fields = new HashMap<String, String>();
            for (var line : system.readProcFile("/proc/cpuinfo").split("\n")) {
                int colon = line.indexOf(':');
                if (colon < 0) {
                    break; // The first processor's entry ends here.
                }
                fields.put(line.substring(0, colon).strip(), line.substring(colon + 1).strip());
            }
            return new RealMachine(
                    System.getProperty("os.version"),
                    Abi.ARCHITECTURE.detectProcessor(fields, system::call));
        }
    }

    /// The processor that guests see.
    public String guestProcessor() {
        return real.fixed()
                .map(it -> "the fixed " + it + " processor")
                .orElse("the real " + real.model());
    }
}
