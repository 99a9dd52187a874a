package io.faultline.kernel.random;

import static org.apache.commons.math3.special.Beta.logBeta;
import static org.apache.commons.math3.special.Beta.regularizedBeta;

/// The beta distribution, scaled to the interval from `lo` to `hi`. Models bounded, possibly skewed
/// quantities such as fractions or estimated task durations; see [#pert].
///
/// With both shape parameters 1 it is uniform. Larger shapes concentrate it around the mean, `lo +
/// (hi - lo) * alpha / (alpha + beta)`.
///
/// The quantile has no closed form. It is computed by Newton's method on the logarithm of the tail
/// probability as a function of ln(x / (1 - x)). That function is concave, as for [Gamma], so the
/// method converges from any start. The upper half is computed as the lower half of the mirrored
/// distribution, so that neither tail loses precision.
///
/// Source: Johnson, Kotz & Balakrishnan, _Continuous Univariate Distributions_, vol. 2, 2nd ed.,
/// ch. 25; the initial guess follows Abramowitz & Stegun, _Handbook of Mathematical Functions_,
/// 26.5.22.
///
/// @param alpha the shape parameter that shifts mass towards `hi`; positive
/// @param beta the shape parameter that shifts mass towards `lo`; positive
/// @param lo the lower bound
/// @param hi the upper bound, greater than `lo`
public record Beta(double alpha, double beta, double lo, double hi) implements Distribution {
    public Beta {
        Require.positive("alpha", alpha);
        Require.positive("beta", beta);
        Require.finite("lo", lo);
        Require.greater("hi", hi, "lo", lo);
        Require.finite("hi - lo", hi - lo);
    }

    /// The standard beta distribution on the interval from 0 to 1.
    public Beta(double alpha, double beta) {
        this(alpha, beta, 0, 1);
    }

    /// The PERT distribution for a minimum, most likely and maximum value: smoother than
    /// [Triangular], with less mass near the bounds. The mean is `(lo + 4 * mode + hi) / 6`.
    public static Beta pert(double lo, double mode, double hi) {
        var triangle = new Triangular(lo, mode, hi); // Validates the arguments.
        double below = (triangle.mode() - lo) / (hi - lo);
        return new Beta(1 + 4 * below, 1 + 4 * (1 - below), lo, hi);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        double logit =
                u <= 0.5
                        ? lowerQuantileLogit(alpha, beta, u)
                        : -lowerQuantileLogit(beta, alpha, 1 - u);
        return Math.clamp(lo + logistic(logit) * (hi - lo), lo, hi);
    }

    @Override
    public double mean() {
        return lo + (hi - lo) * (alpha / (alpha + beta));
    }

    @Override
    public double min() {
        return lo;
    }

    @Override
    public double max() {
        return hi;
    }

    /// The quantile between 0 and 1 at a probability of one half or less, as ln(x / (1 - x)).
    private static double lowerQuantileLogit(double a, double b, double probability) {
        double logBeta = logBeta(a, b);
        double target = StrictMath.log(probability);
        // Where x is tiny, the probability of less is x^a / (a B(a, b)), to the last bit.
        double logit = (target + StrictMath.log(a) + logBeta) / a;
        if (logit < -40) {
            return logit;
        }
        if (a > 1 && b > 1) {
            logit = Math.max(logit, normalApproximationOfLogit(a, b, probability));
        }
        for (int i = 0; i < 200; i++) {
            double x = logistic(logit);
            double tail = regularizedBeta(x, a, b);
            double density =
                    StrictMath.exp(
                            a * StrictMath.log(x) + b * StrictMath.log(logistic(-logit)) - logBeta);
            // Far from the solution the tangent may point beyond what a double can hold.
            double step = Math.clamp((target - StrictMath.log(tail)) * tail / density, -1, 1);
            logit += step;
            if (Math.abs(step) < 1e-8) { // The next step would be of the order of its square.
                return logit;
            }
        }
        throw new ArithmeticException(
                "no convergence: quantile of Beta(%s, %s) at %s".formatted(a, b, probability));
    }

    /// An initial guess from a normal approximation, for a unimodal density.
    private static double normalApproximationOfLogit(double a, double b, double probability) {
        double z = -StandardNormal.quantile(probability);
        double inA = 1 / (2 * a - 1);
        double inB = 1 / (2 * b - 1);
        double h = 2 / (inA + inB);
        double k = (z * z - 3) / 6;
        double w = z * Math.sqrt(h + k) / h - (inB - inA) * (k + 5 / 6.0 - 2 / (3 * h));
        return StrictMath.log(a / b) - 2 * w;
    }

    private static double logistic(double logit) {
        return 1 / (1 + StrictMath.exp(-logit));
    }
}
