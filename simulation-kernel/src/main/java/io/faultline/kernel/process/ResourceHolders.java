package io.faultline.kernel.process;

import io.faultline.kernel.RunningEvent;
import io.faultline.kernel.SimTime;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Tracks which simulation events hold the units (`places`) of a preemptive [Resource], and chooses
/// the victims to interrupt when a request with a higher priority arrives.
final class ResourceHolders {

    /// Units that were acquired together.
    private static final class Holding {
        private final ResourceRequest request;
        private final SimTime acquiredAt;
        private int units;

        Holding(ResourceRequest request, SimTime acquiredAt) {
            this.request = request;
            this.acquiredAt = acquiredAt;
            this.units = request.units();
        }
    }

    private final Resource resource;

    /// In order of acquisition.
    private final List<Holding> holdings = new ArrayList<>();

    /// Preempted holdings, which their events may still release, for example in `finally`.
    private final List<Holding> preemptedHoldings = new ArrayList<>();

    ResourceHolders(Resource resource) {
        this.resource = resource;
    }

    void addHolder(ResourceRequest claim, SimTime now) {
        holdings.add(new Holding(claim, now));
    }

    /// Preempts holders of lower priority if that frees enough units: the lowest priority first,
    /// and among equals the most recent holder, which has the least work to lose.
    ///
    /// @return the number of freed units; may exceed `needed`, because a holder loses all units
    ///   that it acquired together
    int preempt(int needed, int priority) {
        preemptedHoldings.removeIf(holding -> holding.request.requester().isOver());
        var victims = new ArrayList<Holding>();
        int freed = 0;
        var lessUrgent =
                holdings.reversed().stream()
                        .filter(holding -> holding.request.priority() > priority)
                        .filter(holding -> holding.request.requester() != null)
                        .filter(holding -> holding.request.requester().isWaiting())
                        .sorted(Comparator.comparing(holding -> -(long) holding.request.priority()))
                        .toList();
        for (var holding : lessUrgent) {
            if (freed < needed) {
                victims.add(holding);
                freed += holding.units;
            }
        }
        if (freed < needed) {
            return 0;
        }
        holdings.removeAll(victims);
        preemptedHoldings.addAll(victims);
        for (var holding : victims) {
            holding.request
                    .requester()
                    .interrupt(new Preemption(resource, holding.units, holding.acquiredAt));
        }
        return freed;
    }

    /// Releases units: first those that the event holds, then those that it lost to preemption,
    /// then those of other holders, since any event may release a resource.
    ///
    /// @return the number of units that become free
    int releaseUnits(RunningEvent by, int places) {
        int left = releaseFrom(holdings, by, places);
        int gone = left - releaseFrom(preemptedHoldings, by, left);
        left -= gone;
        for (var holding : List.copyOf(holdings)) {
            left = releaseFrom(holdings, holding.request.requester(), left);
        }
        return places - gone;
    }

    /// @return how many of `places` are left
    private static int releaseFrom(List<Holding> among, RunningEvent by, int places) {
        int left = places;
        for (var holding : List.copyOf(among).reversed()) {
            if (Objects.equals(holding.request.requester(), by)) {
                int given = Math.min(left, holding.units);
                holding.units -= given;
                left -= given;
            }
        }
        among.removeIf(holding -> holding.units == 0);
        return left;
    }
}
