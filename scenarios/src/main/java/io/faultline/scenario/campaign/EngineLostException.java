package io.faultline.scenario.campaign;

/// Thrown when the cluster that executes a campaign's simulation runs fails or becomes unreachable.
/// Completed runs are already logged, so the campaign can be resumed.
public final class EngineLostException extends RuntimeException {

    public EngineLostException(String message, Throwable cause) {
        super(message, cause);
    }
}
