package io.faultline.kernel.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.random.Percentiles.Point;

import org.apache.commons.math3.distribution.BetaDistribution;
import org.apache.commons.math3.distribution.BinomialDistribution;
import org.apache.commons.math3.distribution.ExponentialDistribution;
import org.apache.commons.math3.distribution.GammaDistribution;
import org.apache.commons.math3.distribution.IntegerDistribution;
import org.apache.commons.math3.distribution.LogNormalDistribution;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.ParetoDistribution;
import org.apache.commons.math3.distribution.PoissonDistribution;
import org.apache.commons.math3.distribution.RealDistribution;
import org.apache.commons.math3.distribution.TriangularDistribution;
import org.apache.commons.math3.distribution.UniformRealDistribution;
import org.apache.commons.math3.distribution.WeibullDistribution;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// What every kind of distribution promises. A new kind is tested once it has a line in `SAMPLES`,
/// and until then fails [#everyKindHasASample].
@Tag("precision")
class DistributionContractTest {
    /// A fixed seed either passes or does not; these bounds say how surprising a failure is for one
    /// that nobody chose. 4 standard errors: 1 in 16 000. Kolmogorov's 1.95 / √n: 1 in 1 000.
    private static final double STANDARD_ERRORS = 4;

    private static final double KOLMOGOROV = 1.95;

    /// A parameter that is off by twice as much is noticed in a quarter of the draws.
    private static final boolean PRECISE = Boolean.getBoolean("validation");

    private static final double OFF = PRECISE ? 0.05 : 0.1;

    /// A distribution and its cumulative distribution function from elsewhere: Commons Math, with
    /// the common alternative parameters worked out here.
    record Sample(Distribution distribution, DoubleUnaryOperator cdf) {
        Sample(Distribution distribution, RealDistribution oracle) {
            this(distribution, oracle::cumulativeProbability);
        }

        /// So many that a parameter is noticed that is [#OFF].
        int draws() {
            int most =
                    switch (distribution) {
                        case Gamma _, LogNormal _ -> 500_000;
                        default -> 100_000;
                    };
            return PRECISE ? most : most / 4;
        }

        double[] variates() {
            return VARIATES.computeIfAbsent(distribution, this::variatesOf);
        }

        double[] variatesOf(Distribution other) {
            var stream = new RandomStreams(42).stream("variates");
            return DoubleStream.generate(() -> other.sample(stream)).limit(draws()).toArray();
        }

        /// How far the variates of the distribution itself may be from its distribution function.
        double widestDistance() {
            return KOLMOGOROV / Math.sqrt(draws());
        }

        @Override
        public String toString() {
            return distribution.toString();
        }
    }

    private static final Map<Distribution, double[]> VARIATES = new HashMap<>();

    private static final RealDistribution BETA = new BetaDistribution(null, 2, 5);

    /// The distribution function of a number of things, each of which counts for so much.
    private static DoubleUnaryOperator counting(IntegerDistribution numbers, double each) {
        return x -> x < 0 ? 0 : numbers.cumulativeProbability((int) (x / each));
    }

    static final List<Sample> SAMPLES =
            List.of(
                    new Sample(new Constant(7.5), x -> x < 7.5 ? 0 : 1),
                    new Sample(new Uniform(10, 30), new UniformRealDistribution(null, 10, 30)),
                    new Sample(new Exponential(2), new ExponentialDistribution(null, 2)),
                    new Sample(
                            new LogNormal(10, 80),
                            new LogNormalDistribution(
                                    null, Math.log(10), Math.log(8) / 2.32634787)),
                    new Sample(new Gamma(0.3, 4), new GammaDistribution(null, 0.3, 4 / 0.3)),
                    new Sample(new Gamma(2.5, 4), new GammaDistribution(null, 2.5, 4 / 2.5)),
                    new Sample(Gamma.erlang(40, 4), new GammaDistribution(null, 40, 4 / 40.0)),
                    new Sample(new Weibull(0.7, 20), new WeibullDistribution(null, 0.7, 20)),
                    new Sample(new Weibull(3, 20), new WeibullDistribution(null, 3, 20)),
                    new Sample(new Pareto(5, 20), new ParetoDistribution(null, 20, 5)),
                    new Sample(
                            new Empirical(List.of(5.0, 1.0, 4.0, 1.0, 3.0)),
                            x -> DoubleStream.of(5, 1, 4, 1, 3).filter(v -> v <= x).count() / 5.0),
                    new Sample(
                            Histogram.of(new TreeMap<>(Map.of(1.0, 2L, 3.0, 1L, 4.0, 1L, 5.0, 1L))),
                            x -> DoubleStream.of(5, 1, 4, 1, 3).filter(v -> v <= x).count() / 5.0),
                    new Sample(
                            new Percentiles(
                                    List.of(
                                            new Point(0, 10),
                                            new Point(80, 14),
                                            new Point(100, 30)),
                                    0,
                                    true,
                                    0),
                            x -> Math.clamp(x < 14 ? (x - 10) / 5 : 0.8 + (x - 14) / 80, 0, 1)),
                    new Sample(
                            new Percentiles(List.of(new Point(68, 10), new Point(99, 20)), 0),
                            x ->
                                    x < 10
                                            ? Math.max(0, 0.068 * x)
                                            : x < 20
                                                    ? 1 - 0.32 * Math.pow(10 / x, 5)
                                                    : 1 - 0.01 * Math.pow(20 / x, 5)),
                    new Sample(new Normal(10, 4), new NormalDistribution(null, 10, 4)),
                    new Sample(
                            new Triangular(10, 14, 30),
                            new TriangularDistribution(null, 10, 14, 30)),
                    new Sample(
                            new Beta(2, 5, 10, 30), x -> BETA.cumulativeProbability((x - 10) / 20)),
                    new Sample(new Poisson(3.5, 2), counting(new PoissonDistribution(3.5), 2)),
                    new Sample(
                            new Binomial(20, 0.3, 2),
                            counting(new BinomialDistribution(20, 0.3), 2)),
                    new Sample(
                            new Geometric(0.3, 2),
                            x -> x < 2 ? 0 : 1 - Math.pow(0.7, Math.floor(x / 2))));

    @Test
    void everyKindHasASample() {
        Stream<Class<?>> sampled = SAMPLES.stream().map(s -> s.distribution().getClass());

        assertThat(sampled.distinct())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(Distribution.class.getPermittedSubclasses())
                                .filter(kind -> kind != OwnDistribution.class)
                                .toList());
    }

    @ParameterizedTest
    @CsvFileSource(
            resources = {"quantiles.csv", "quantiles-mpmath.csv"},
            useHeadersInDisplayName = true)
    void quantilesAgreeWithThoseOfOtherPrograms(
            String kind, String parameters, double u, double expected) {
        double[] p = Stream.of(parameters.split(" ")).mapToDouble(Double::parseDouble).toArray();
        Distribution distribution =
                switch (kind) {
                    case "Constant" -> new Constant(p[0]);
                    case "Uniform" -> new Uniform(p[0], p[1]);
                    case "Exponential" -> new Exponential(p[0]);
                    case "LogNormal" -> new LogNormal(p[0], p[1]);
                    case "Gamma" -> new Gamma(p[0], p[1]);
                    case "Weibull" -> new Weibull(p[0], p[1]);
                    case "Normal" -> new Normal(p[0], p[1]);
                    case "Triangular" -> new Triangular(p[0], p[1], p[2]);
                    case "Beta" -> new Beta(p[0], p[1], p[2], p[3]);
                    case "Poisson" -> new Poisson(p[0], p[1]);
                    case "Binomial" -> new Binomial((int) p[0], p[1], p[2]);
                    case "Geometric" -> new Geometric(p[0], p[1]);
                    case "Empirical" -> new Empirical(Arrays.stream(p).boxed().toList());
                    default -> throw new AssertionError("no kind " + kind);
                };

        // Four digits short of all: the iterated quantile of Gamma is the least exact.
        assertThat(distribution.quantile(u))
                .isCloseTo(expected, within(1e-12 * Math.abs(expected)));
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    void quantileNeverDecreases(Sample sample) {
        double previous = sample.distribution().min();
        for (double u : ascendingUniforms()) {
            double quantile = sample.distribution().quantile(u);
            assertThat(quantile).as("quantile(%s)", u).isGreaterThanOrEqualTo(previous);
            previous = quantile;
        }
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    void variatesLieBetweenMinAndMax(Sample sample) {
        var distribution = sample.distribution();

        for (double u : ascendingUniforms()) {
            assertThat(distribution.quantile(u))
                    .isFinite()
                    .isBetween(distribution.min(), distribution.max());
        }
        assertThat(distribution.mean()).isBetween(distribution.min(), distribution.max());
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    void minIsTheGreatestLowerBoundAndMaxTheLeastUpperBound(Sample sample) {
        var cdf = sample.cdf();
        double min = sample.distribution().min();
        double max = sample.distribution().max();
        double mean = sample.distribution().mean();

        assertThat(cdf.applyAsDouble(Math.nextDown(min))).isZero();
        if (Double.isFinite(min)) {
            assertThat(cdf.applyAsDouble(min + (mean - min) / 100)).isPositive();
        } else {
            assertThat(sample.distribution().quantile(0x1p-53)).isLessThan(-mean);
        }
        if (Double.isFinite(max)) {
            assertThat(cdf.applyAsDouble(max)).isEqualTo(1);
            assertThat(cdf.applyAsDouble(Math.nextDown(max - (max - mean) / 100))).isLessThan(1);
        } else {
            assertThat(sample.distribution().quantile(1 - 0x1p-53)).isGreaterThan(5 * mean / 2);
        }
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    void oneVariateTakesExactlyOneUniform(Sample sample) {
        var stream = new RandomStreams(42).stream("variates");

        for (int i = 0; i < 1000; i++) {
            double variate = sample.distribution().sample(stream);
            assertThat(stream.drawn()).isEqualTo(i + 1);
            assertThat(variate).isEqualTo(sample.distribution().quantile(stream.uniformAt(i)));
        }
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    @Tag("extended")
    void meanOfManyVariatesIsTheMean(Sample sample) {
        assertThat(standardErrorsOff(sample.variates(), sample.distribution().mean()))
                .isLessThan(STANDARD_ERRORS);
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    @Tag("slow")
    void variatesFollowTheirDistributionFunction(Sample sample) {
        assertThat(kolmogorovDistance(sample.variates(), sample.cdf()))
                .isLessThan(sample.widestDistance());
    }

    /// Negative control of the two above: they would notice.
    @ParameterizedTest
    @MethodSource("eachParameterOff")
    @Tag("slow")
    void aParameterThatIsOffIsNoticed(Distribution off, Sample sample) {
        double[] variates = sample.variatesOf(off);

        assertThat(kolmogorovDistance(variates, sample.cdf()))
                .isGreaterThan(sample.widestDistance());
        if (Math.abs(off.mean() / sample.distribution().mean() - 1) > 0.4 * OFF) {
            assertThat(standardErrorsOff(variates, sample.distribution().mean()))
                    .isGreaterThan(STANDARD_ERRORS);
        }
    }

    @ParameterizedTest
    @FieldSource("SAMPLES")
    void aParameterThatIsNotFiniteIsRejectedByNameAndValue(Sample sample) {
        for (var component : parametersOf(sample)) {
            if (component.getType() == int.class || component.getType() == boolean.class) {
                continue;
            }
            for (double bad : new double[] {Double.NaN, 1 / 0.0, -1 / 0.0}) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> replace(sample.distribution(), component, v -> bad))
                        .withMessageContaining(component.getName())
                        .withMessageEndingWith("must be finite; got " + bad);
            }
        }
    }

    @Test
    void aParameterOutOfRangeIsRejectedByNameAndValue() {
        assertRejected(() -> new Uniform(3, 3), "hi must be greater than lo (3.0); got 3.0");
        assertRejected(() -> new Uniform(3, -2), "hi must be greater than lo (3.0); got -2.0");
        assertRejected(() -> new Uniform(-1e308, 1e308), "hi - lo must be finite; got Infinity");
        assertRejected(() -> new Exponential(-3), "mean must be positive; got -3.0");
        assertRejected(() -> new Exponential(0), "mean must be positive; got 0.0");
        assertRejected(() -> new LogNormal(-1, 2), "p50 must be positive; got -1.0");
        assertRejected(() -> new LogNormal(10, 9), "p99 must be greater than p50 (10.0); got 9.0");
        assertRejected(() -> new Gamma(-1, 2), "shape must be positive; got -1.0");
        assertRejected(() -> new Gamma(1, -2), "mean must be positive; got -2.0");
        assertRejected(() -> Gamma.erlang(0, 2), "k must be positive; got 0.0");
        assertRejected(() -> new Weibull(0, 2), "shape must be positive; got 0.0");
        assertRejected(() -> new Weibull(1, -2), "scale must be positive; got -2.0");
        assertRejected(() -> new Pareto(0, 2), "shape must be positive; got 0.0");
        assertRejected(() -> new Pareto(1, 0), "scale must be positive; got 0.0");
        assertRejected(() -> new Empirical(List.of()), "values must not be empty");
        assertRejected(() -> new Normal(1, 0), "deviation must be positive; got 0.0");
        assertRejected(() -> new Triangular(1, 4, 3), "mode must be in [1.0, 3.0]; got 4.0");
        assertRejected(() -> new Triangular(1, 1, 1), "hi must be greater than lo (1.0); got 1.0");
        assertRejected(() -> new Beta(0, 1), "alpha must be positive; got 0.0");
        assertRejected(() -> new Beta(1, -1), "beta must be positive; got -1.0");
        assertRejected(() -> new Poisson(0), "count must be positive; got 0.0");
        assertRejected(() -> new Poisson(1, 0), "each must be positive; got 0.0");
        assertRejected(() -> new Binomial(0, 0.5), "trials must be positive; got 0.0");
        assertRejected(() -> new Binomial(3, 1), "chance must be in (0, 1); got 1.0");
        assertRejected(() -> new Geometric(0), "chance must be in (0, 1); got 0.0");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 1, -0.1, 1.1, Double.NaN})
    void aProbabilityOutsideTheOpenUnitIntervalIsRejectedByValue(double u) {
        for (var sample : SAMPLES) {
            assertRejected(
                    () -> sample.distribution().quantile(u), "u must be in (0, 1); got " + u);
        }
    }

    @Test
    void aSpanOfVirtualTimeIsRoundedAndNeitherNegativeNorForEver() {
        var stream = new RandomStreams(42).stream("spans");

        assertThat(new Constant(2.4).sampleNanos(stream)).isEqualTo(2);
        assertThat(new Constant(2.5).sampleNanos(stream)).isEqualTo(3);
        assertThat(new Constant(-2.5).sampleNanos(stream)).isZero();
        assertThat(new Constant(1e300).sampleNanos(stream)).isEqualTo(Long.MAX_VALUE / 16);
        assertThat(stream.drawn()).isEqualTo(4);
    }

    @Test
    void aHistogramIsTheListOfItsMeasurements() {
        var stream = new RandomStreams(7).stream("measured");
        var counts = new TreeMap<Double, Long>();
        var list = new ArrayList<Double>();
        for (int i = 0; i < 1000; i++) {
            double value = Math.rint(new Exponential(50).sample(stream));
            counts.merge(value, 1L, Long::sum);
            list.add(value);
        }
        var histogram = Histogram.of(counts);
        var empirical = new Empirical(list);

        assertThat(histogram.bars()).hasSizeLessThan(300);
        for (double u : ascendingUniforms()) {
            assertThat(histogram.quantile(u)).isEqualTo(empirical.quantile(u));
        }
        assertThat(histogram.mean()).isCloseTo(empirical.mean(), within(1e-9));
    }

    @Test
    void aHistogramAscends() {
        assertRejected(() -> new Histogram(List.of()), "bars must not be empty");
        assertRejected(
                () -> Histogram.of(new TreeMap<>(Map.of(1.0, 1L, 2.0, 0L))),
                "bars must be in ascending order, but Bar[value=2.0, rank=1] is out of order");
    }

    @Test
    void measurementsAreKeptSortedAndOutOfReach() {
        var measured = Arrays.asList(3.0, 1.0, 2.0);
        var empirical = new Empirical(measured);

        measured.set(0, 99.0);

        assertThat(empirical.values()).containsExactly(1.0, 2.0, 3.0).isUnmodifiable();
        assertThat(empirical).isEqualTo(new Empirical(List.of(2.0, 3.0, 1.0)));
    }

    @Test
    void theTailOfParetoMayBeTooHeavyForAMean() {
        assertThat(new Pareto(1.5, 20).mean()).isEqualTo(60);
        assertThat(new Pareto(1, 20).mean()).isInfinite();
        assertThat(new Pareto(2, 3).quantile(0.75)).isCloseTo(6, within(1e-12));
        assertThat(new Pareto(0.5, 3).quantile(1 - 0x1p-53)).isFinite();
    }

    @Test
    void pertIsWhatThreeEstimatesSay() {
        var pert = Beta.pert(2, 5, 14);

        assertThat(pert).isEqualTo(new Beta(2, 4, 2, 14));
        assertThat(pert.mean()).isEqualTo((2 + 4 * 5 + 14) / 6.0);
    }

    /// Either quick or slow.
    record TwoPaths(double quick, double slow, double share) implements OwnDistribution {
        @Override
        public double quantile(double u) {
            return u < share ? quick : slow;
        }

        @Override
        public double mean() {
            return share * quick + (1 - share) * slow;
        }

        @Override
        public double min() {
            return quick;
        }

        @Override
        public double max() {
            return slow;
        }
    }

    @Test
    void aDistributionOfOnesOwnIsDrawnAsAnyOther() {
        var paths = new TwoPaths(1, 9, 0.75);

        var sample = new Sample(paths, x -> x < 1 ? 0 : x < 9 ? 0.75 : 1);

        assertThat(kolmogorovDistance(sample.variates(), sample.cdf()))
                .isLessThan(sample.widestDistance());
        assertThat(standardErrorsOff(sample.variates(), 3)).isLessThan(STANDARD_ERRORS);
    }

    @Test
    void theNinetyNinthPercentileOfLogNormalIsItsParameter() {
        assertThat(new LogNormal(10, 80).quantile(0.5)).isEqualTo(10);
        assertThat(new LogNormal(10, 80).quantile(0.99)).isCloseTo(80, within(1e-12));
    }

    /// Made by this code, to notice a change of a single bit, here or on another machine.
    @ParameterizedTest
    @CsvFileSource(
            resources = "golden-variates.csv",
            delimiter = ';',
            useHeadersInDisplayName = true)
    void variatesAreTheSameToTheLastBitEverywhere(
            String distribution, String first, String second, String third) {
        var stream = new RandomStreams(42).stream("golden");
        var found =
                SAMPLES.stream()
                        .map(Sample::distribution)
                        .filter(d -> d.toString().equals(distribution))
                        .findFirst()
                        .orElseThrow();

        assertThat(Stream.generate(() -> Double.toHexString(found.sample(stream))).limit(3))
                .containsExactly(first, second, third);
    }

    static Stream<Object[]> eachParameterOff() {
        return SAMPLES.stream()
                .flatMap(sample ->
                        parametersOf(sample).stream()
                                .map(c ->
                                        new Object[] {
                                            replace(sample.distribution(), c, v -> v * (1 + OFF)),
                                            sample
                                        }));
    }

    /// How many values were measured does not shape a distribution.
    private static List<RecordComponent> parametersOf(Sample sample) {
        return Stream.of(sample.distribution().getClass().getRecordComponents())
                .filter(it -> it.getType() != long.class)
                .toList();
    }

    private static double standardErrorsOff(double[] variates, double mean) {
        double actual = DoubleStream.of(variates).sum() / variates.length;
        double squares =
                DoubleStream.of(variates).map(x -> (x - actual) * (x - actual)).sum()
                        / variates.length;
        double rounding = 1e-12 * Math.abs(mean); // All there is for a constant.
        return Math.abs(actual - mean) / (Math.sqrt(squares / variates.length) + rounding);
    }

    /// The greatest distance between the empirical distribution function and the given one, taken
    /// on both sides of each jump, so that it serves discrete kinds as well.
    private static double kolmogorovDistance(double[] variates, DoubleUnaryOperator cdf) {
        double[] sorted = variates.clone();
        Arrays.sort(sorted);
        double distance = 0;
        int below = 0;
        while (below < sorted.length) {
            double x = sorted[below];
            int upTo = below;
            while (upTo < sorted.length && sorted[upTo] == x) {
                upTo++;
            }
            distance = Math.max(distance, difference(below, sorted, cdf, Math.nextDown(x)));
            distance = Math.max(distance, difference(upTo, sorted, cdf, x));
            below = upTo;
        }
        return distance;
    }

    private static double difference(
            int count, double[] variates, DoubleUnaryOperator cdf, double x) {
        return Math.abs((double) count / variates.length - cdf.applyAsDouble(x));
    }

    /// Both ends as far as a stream can reach, and 10 000 in between.
    private static double[] ascendingUniforms() {
        var lower = DoubleStream.iterate(0x1p-53, u -> u < 1e-4, u -> u * 2);
        var middle = DoubleStream.iterate(1e-4, u -> u < 1 - 1e-4, u -> u + 1e-4);
        var upper = DoubleStream.iterate(0x1p-14, u -> u >= 0x1p-53, u -> u / 2).map(u -> 1 - u);
        return DoubleStream.concat(DoubleStream.concat(lower, middle), upper).toArray();
    }

    private static Distribution replace(
            Distribution original, RecordComponent changed, DoubleUnaryOperator change) {
        var components = original.getClass().getRecordComponents();
        try {
            var arguments = new Object[components.length];
            for (int i = 0; i < components.length; i++) {
                var value = components[i].getAccessor().invoke(original);
                arguments[i] =
                        components[i].getName().equals(changed.getName())
                                ? changed(value, change)
                                : value;
            }
            var types = Stream.of(components).map(RecordComponent::getType).toArray(Class[]::new);
            return original.getClass().getDeclaredConstructor(types).newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw (RuntimeException) e.getCause();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Object changed(Object value, DoubleUnaryOperator change) {
        return switch (value) {
            case Double number -> change.applyAsDouble(number);
            case Integer number -> (int) change.applyAsDouble(number);
            case Histogram.Bar(double measured, long rank) ->
                    new Histogram.Bar(change.applyAsDouble(measured), rank);
            case Point(double percent, double measured) ->
                    new Point(percent, change.applyAsDouble(measured));
            case List<?> numbers -> numbers.stream().map(n -> changed(n, change)).toList();
            default -> throw new AssertionError("a parameter of what type? " + value);
        };
    }

    private static void assertRejected(ThrowingCallable make, String message) {
        assertThatIllegalArgumentException().isThrownBy(make).withMessage(message);
    }
}
