package io.faultline.scenario.judge;

import io.faultline.model.history.AttemptSeries.Attempt;

import java.util.List;
import java.util.Optional;

/// The last responses of a host, of which far more are refusals than usual, with no sign of an end.
/// Its beginning and its end are change points, found by likelihood ratios.
///
/// @param responses from the first refusal on, in the order in which they ended
record RefusalStreak(List<Attempt> responses) {

    /// A single refusal may be a redirect.
    static final int MIN_REFUSALS = 2;

    /// The odds of correct refusals vary with load and data, but not by this factor.
    private static final int UNUSUAL_FACTOR = 3;

    /// The likelihood ratio, for each host, that shows a streak. It may be low, because a streak
    /// that arose by chance only extends the run.
    private static final int ONSET_RATIO = 10;

    /// The ratio that shows its end. It must be high, because an extended run is judged many times
    /// and holds at the first judgement without a symptom.
    private static final double END_LOG_RATIO = Math.log(100_000);

    /// @param responses in the order in which they ended
    /// @param usual the share of refusals in a healthy system; above 0
    /// @param hosts the number of hosts among which a streak is sought
    static Optional<RefusalStreak> in(
            List<Attempt> responses, double usual, int hosts, long endNanos) {
        if (responses.size() < MIN_REFUSALS || isNoLongerCalled(responses, endNanos)) {
            return Optional.empty();
        }
        var rest = responses;
        while (true) {
            var streak = new RefusalStreak(rest.subList(onset(rest, usual, hosts), rest.size()));
            if (streak.responses.isEmpty()) {
                return Optional.empty();
            }
            int end = streak.end(usual);
            if (end == streak.responses.size()) {
                return Optional.of(streak);
            }
            // A lower share may still be too high.
            rest = streak.responses.subList(end, streak.responses.size());
        }
    }

    /// The position from which the responses are least like the usual ones, or else their number.
    private static int onset(List<Attempt> responses, double usual, int hosts) {
        double limit = UNUSUAL_FACTOR * usual / (1 - usual + UNUSUAL_FACTOR * usual);
        int onset = responses.size();
        double best = Math.log((double) ONSET_RATIO * hosts);
        int refusals = 0;
        for (int i = responses.size() - 1; i >= 0; i--) {
            if (!responses.get(i).isRefusal()) {
                continue;
            }
            refusals++;
            int count = responses.size() - i;
            double share = (double) refusals / count;
            double ratio = logRatio(refusals, count, share, usual);
            if (refusals >= MIN_REFUSALS && share > limit && ratio > best) {
                best = ratio;
                onset = i;
            }
        }
        return onset;
    }

    /// The position from which the responses are most like the usual ones, or else their number.
    private int end(double usual) {
        int end = responses.size();
        double best = END_LOG_RATIO;
        int all = refusals();
        int earlier = 0;
        for (int i = 1; i < responses.size(); i++) {
            earlier += responses.get(i - 1).isRefusal() ? 1 : 0;
            double share = (earlier + 1.0) / (i + 2);
            double ratio = logRatio(all - earlier, responses.size() - i, usual, share);
            if (share > usual && ratio > best) {
                best = ratio;
                end = i;
            }
        }
        return end;
    }

    /// The logarithm of how much better one share explains a number of refusals than another.
    private static double logRatio(int refusals, int count, double one, double other) {
        double ofRefusals = refusals * Math.log(one / other);
        return refusals == count
                ? ofRefusals
                : ofRefusals + (count - refusals) * Math.log((1 - one) / (1 - other));
    }

    /// Clients leave a former leader or owner, so it never accepts a call again. The silence must
    /// be unlikely for calls at random times, and long for calls in bursts.
    private static boolean isNoLongerCalled(List<Attempt> responses, long endNanos) {
        var times = responses.stream().map(Attempt::endedAt).toList();
        double interval = (double) (times.getLast() - times.getFirst()) / (times.size() - 1);
        return endNanos - times.getLast() > END_LOG_RATIO * interval
                && !Symptom.recurs(times, endNanos);
    }

    int refusals() {
        return (int) responses.stream().filter(Attempt::isRefusal).count();
    }

    long fromNanos() {
        return responses.getFirst().endedAt();
    }
}
