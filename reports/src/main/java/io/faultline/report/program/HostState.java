package io.faultline.report.program;

import io.faultline.kernel.Trace;

/// The states of a simulated host as shown in the HTML report's timeline, each with a label and a
/// CSS class.
enum HostState {
    UP("up", "f-healthy"),
    PAUSED("paused", "f-paused"),
    KILLED("killed", "f-halted"),
    CRASHED("crashed", "f-down"),
    STOPPED("stopped", "f-stopped"),
    EXITED("exited", "f-grid"),
    HUNG("hung", "f-queued");

    private final String label;
    private final String cssClass;

    HostState(String label, String cssClass) {
        this.label = label;
        this.cssClass = cssClass;
    }

    /// Tells a kill from a power failure; the trace records both as `node-crashed`.
    static HostState after(Trace.Entry crash, ProgramRun run) {
        return run.faults().stream().anyMatch(it -> it.kind().equals("kill") && it.caused(crash))
                ? KILLED
                : CRASHED;
    }

    String description() {
        return label;
    }

    /// The CSS class that fills its bar.
    String cssClass() {
        return cssClass;
    }
}
