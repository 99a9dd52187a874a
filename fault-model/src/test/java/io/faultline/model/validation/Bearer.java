package io.faultline.model.validation;

import io.faultline.kernel.entity.Entity;

import java.util.List;

/// A part of a system that bears a load, up to a limit. Then it fails, and others bear more.
@Entity
public class Bearer {

    private final double limit;
    private final double transferredLoad;
    private final int[] failures;
    private List<Bearer> neighbours = List.of();
    private double load;
    private boolean hasFailed;

    /// @param transferredLoad how much more each of the others bears when it fails
    /// @param failures counts those that have failed
    Bearer(double load, double limit, double transferredLoad, int[] failures) {
        this.load = load;
        this.limit = limit;
        this.transferredLoad = transferredLoad;
        this.failures = failures;
    }

    /// Introduces those who bear more when it fails.
    void setNeighbours(List<Bearer> others) {
        this.neighbours = others;
    }

    /// It has to bear more.
    public void bear(double more) {
        load += more;
        if (!hasFailed && load >= limit) {
            hasFailed = true;
            failures[0]++;
            for (var other : neighbours) {
                other.bear(transferredLoad);
            }
        }
    }
}
