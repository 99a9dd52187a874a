package io.faultline.model.runtime;

import java.io.Serial;

/// A program wants something that there is not in virtual time. That ends the run: the program has
/// to do without, or to do it otherwise.
public final class UnsupportedInSimulation extends RuntimeException {

    @Serial private static final long serialVersionUID = 1;

    public UnsupportedInSimulation(String message) {
        super(message);
    }
}
