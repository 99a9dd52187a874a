package io.faultline.scenario.worker;

/// A job was interrupted but did not stop, so its JVM was killed.
public final class AbandonedJobException extends RuntimeException {

    private static final long serialVersionUID = 1;

    AbandonedJobException(Throwable cause) {
        super("the worker JVM that runs the programs did not stop and was killed", cause);
    }
}
