package io.faultline.scenario.worker;

/// Thrown by a job that cannot finish because of what earlier jobs have left in its JVM. The
/// [WorkerPool] repeats the job in another one.
public final class SpoiledJvmException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public SpoiledJvmException() {
        super("the run must be repeated in another worker JVM");
    }
}
