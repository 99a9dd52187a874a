package io.faultline.scenario.worker;

/// Thrown by a job that cannot finish because of state that earlier jobs left in its worker JVM.
/// The [WorkerJvmPool] retries the job in another JVM.
public final class TaintedJvmException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public TaintedJvmException() {
        super("the run must be repeated in another worker JVM");
    }
}
