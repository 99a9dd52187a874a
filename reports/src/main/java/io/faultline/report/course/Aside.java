package io.faultline.report.course;

import io.faultline.kernel.Observation;

/// Wraps an observation made by a controller other than the one whose view is being analysed (see
/// [Authority]). The wrapper hides the observation from ordinary trace readers; readers that
/// compare controllers unwrap it.
public record Aside(Observation what) implements Observation {

    /// Unwraps an observation if it is wrapped.
    public static Observation unwrap(Observation what) {
        return what instanceof Aside(var inside) ? inside : what;
    }
}
