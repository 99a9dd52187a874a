package io.faultline.model.history;

import io.faultline.model.observation.Observed.OwnObservation;

/// What the warm-up has shown about a program that is a client. The actor is its host.
public record ClientReadiness(Role role) implements OwnObservation {

    public enum Role {
        /// It has passed, and must pass again after the faults.
        TEST,
        /// It has not exited, so only its calls count.
        LOAD,
        /// It has passed once, and has then failed without a fault.
        UNREPEATABLE
    }

    public boolean isReady() {
        return role != Role.UNREPEATABLE;
    }

    @Override
    public String toString() {
        return switch (role) {
            case TEST -> "has passed, and is ready";
            case LOAD -> "has not exited, and is judged by its calls";
            case UNREPEATABLE -> "cannot be repeated";
        };
    }
}
