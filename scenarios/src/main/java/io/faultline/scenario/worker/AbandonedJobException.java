package io.faultline.scenario.worker;

/// Thrown when a job did not stop in time after an interrupt, so its worker JVM was killed.
public final class AbandonedJobException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AbandonedJobException(Throwable cause) {
        super("the worker JVM that runs the programs did not stop and was killed", cause);
    }
}
