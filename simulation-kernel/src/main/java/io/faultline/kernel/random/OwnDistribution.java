package io.faultline.kernel.random;

/// The extension point for custom probability distributions, which are sampled by applying their
/// quantile function to a uniform random number.
///
/// ```java
/// /// Either quick or slow.
/// record TwoPaths(double quick, double slow, double share) implements OwnDistribution {
///     public double quantile(double u) {
///         return u < share ? quick : slow;
///     }
///     …
/// }
/// ```
///
/// [#quantile] must be non-decreasing, and must depend only on u and the parameters, so that each
/// sample consumes one uniform number. For bit-identical results on every machine, it must use
/// [StrictMath] instead of [Math] for transcendental functions.
public non-sealed interface OwnDistribution extends Distribution {}
