package io.faultline.model.validation;

import io.faultline.kernel.entity.Entity;

import java.util.List;

/// A part of a system that bears a load, up to a limit. Then it fails, and others bear more.
@Entity
public class Bearer {

    private final double loadLimit;
    private final double transferredLoad;
    private final int[] sharedFailureCounter;
    private List<Bearer> neighbours = List.of();
    private double load;
    private boolean hasFailed;

    /// @param transferredLoad how much more each of the others bears when it fails
    /// @param sharedFailureCounter counts those that have failed
    Bearer(double load, double loadLimit, double transferredLoad, int[] sharedFailureCounter) {
        this.load = load;
        this.loadLimit = loadLimit;
        this.transferredLoad = transferredLoad;
        this.sharedFailureCounter = sharedFailureCounter;
    }

    /// Introduces those who bear more when it fails.
    void setNeighbours(List<Bearer> others) {
        this.neighbours = others;
    }

    /// It has to bear more.
    public void bear(double more) {
        load += more;
        if (!hasFailed && load >= loadLimit) {
            hasFailed = true;
            sharedFailureCounter[0]++;
            for (var other : neighbours) {
                other.bear(transferredLoad);
            }
        }
    }
}
