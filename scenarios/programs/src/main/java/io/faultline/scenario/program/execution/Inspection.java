package io.faultline.scenario.program.execution;

import io.faultline.jdk.GuestJvm;
import io.faultline.kernel.SimTime;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.execution.SimulationOutput;
import io.faultline.scenario.worker.AbandonedJobException;
import io.faultline.scenario.worker.DebugServer;
import io.faultline.scenario.worker.JvmCommand;
import io.faultline.scenario.worker.SimulationHandle;
import io.faultline.scenario.worker.WorkerJvmPool;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Executes one run of real programs in a dedicated worker JVM in order to inspect it at chosen
/// virtual times: to take thread dumps, copy a host's files, or attach a debugger.
public final class Inspection {

    private final List<SimTime> dumpTimes;
    private final Optional<DebugServer> debugServer;
    private final Optional<FileCopy> fileCopy;
    private List<ThreadDump> dumps = List.of();

    /// @param dumpTimes the times of the thread dumps
    public Inspection(List<SimTime> dumpTimes, Optional<DebugServer> debugServer) {
        this(dumpTimes, debugServer, Optional.empty());
    }

    /// Creates an inspection that only copies files.
    public Inspection(FileCopy fileCopy) {
        this(List.of(), Optional.empty(), Optional.of(fileCopy));
    }

    private Inspection(
            List<SimTime> dumpTimes,
            Optional<DebugServer> debugServer,
            Optional<FileCopy> fileCopy) {
        this.fileCopy = fileCopy;
        this.dumpTimes = List.copyOf(dumpTimes);
        this.debugServer = debugServer;
    }

    /// Like `SimulationRunner.run`.
    public SimulationOutput run(Scenario scenario, Run.Options options) {
        var job =
                new InspectionJob(
                        RunJob.of(scenario, options),
                        dumpTimes,
                        debugServer.map(DebugServer::stopTime),
                        fileCopy);
        var jvmOptions = new ArrayList<>(ForkedRunner.jvmOptions(System.getProperty("os.name")));
        if (debugServer.isPresent()) {
            jvmOptions.addAll(debugServer.get().start());
            jvmOptions.add("-D" + GuestJvm.DEBUG_PROPERTY + "=true");
            // Sequential identity hash codes; see DebuggerHashCodes in the patched JDK.
            jvmOptions.addAll(List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3"));
        }
        try {
            var output =
                    WorkerJvmPool.runInDedicatedJvm(
                            JvmCommand.of(jvmOptions),
                            job,
                            running -> notifyWatcher(running, options));
            dumps = output.dumps();
            return output.simulation();
        } catch (AbandonedJobException _) {
            return SimulationOutput.ofKilledWorker();
        }
    }

    private void notifyWatcher(SimulationHandle running, Run.Options options) {
        debugServer.ifPresentOrElse(
                server -> server.notifyWatcher(running, options.watcher()::runs),
                () -> options.watcher().runs(running));
    }

    /// The thread dumps in order of time, without those that were due after the run had ended.
    public List<ThreadDump> dumps() {
        return dumps;
    }
}
