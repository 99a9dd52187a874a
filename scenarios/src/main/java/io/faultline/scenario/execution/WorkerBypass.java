package io.faultline.scenario.execution;

import io.faultline.kernel.Simulation;
import io.faultline.scenario.Programs;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.program.ProgramCode;
import io.faultline.scenario.program.ServerChoice;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;

/// Lets the single run of a command take place in the command's own JVM, if all its hosts are
/// native. They need no patched JDK, and starting a worker would cost as much as a short run.
public final class WorkerBypass {

    private static final AtomicBoolean IS_OPEN = new AtomicBoolean();

    private static volatile boolean wasTaken;

    private WorkerBypass() {}

    /// Allows the next run to bypass the workers. The JVM must have no other purpose.
    public static void open() {
        IS_OPEN.set(true);
    }

    /// Whether this run is the one.
    static boolean take(Scenario scenario, Run.Options options) {
        boolean takes =
                IS_OPEN.getAndSet(false)
                        && !options.isFresh()
                        && scenario.clients().isEmpty()
                        && scenario.system() instanceof Programs programs
                        && programs.code().stream()
                                .map(ProgramCode::settings)
                                .allMatch(it ->
                                        it.command().isPresent()
                                                || ServerChoice.real(it).isPresent())
                        && isLikeWorker();
        if (takes) {
            wasTaken = true;
        }
        return takes;
    }

    static boolean wasTaken() {
        return wasTaken;
    }

    /// A worker has its own locale and umask, so that the user's do not reach a guest.
    private static boolean isLikeWorker() {
        try {
            return "UTF-8".equals(System.getProperty("sun.jnu.encoding"))
                    && Object.class
                            .getModule()
                            .isExported("jdk.internal.vm", Simulation.class.getModule())
                    && Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1)
                            .contains("Umask:\t0022");
        } catch (IOException _) {
            return false;
        }
    }
}
