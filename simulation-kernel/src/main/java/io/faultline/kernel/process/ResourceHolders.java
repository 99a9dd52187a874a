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
        private final ResourceRequest claim;
        private final SimTime since;
        private int places;

        Holding(ResourceRequest claim, SimTime since) {
            this.claim = claim;
            this.since = since;
            this.places = claim.places();
        }
    }

    private final Resource resource;

    /// In order of acquisition.
    private final List<Holding> holdings = new ArrayList<>();

    /// Preempted holdings, which their events may still release, for example in `finally`.
    private final List<Holding> lost = new ArrayList<>();

    ResourceHolders(Resource resource) {
        this.resource = resource;
    }

    void add(ResourceRequest claim, SimTime now) {
        holdings.add(new Holding(claim, now));
    }

    /// Preempts holders of lower priority if that frees enough units: the lowest priority first,
    /// and among equals the most recent holder, which has the least work to lose.
    ///
    /// @return the number of freed units; may exceed `needed`, because a holder loses all units
    ///   that it acquired together
    int evict(int needed, int priority) {
        lost.removeIf(holding -> holding.claim.by().isOver());
        var victims = new ArrayList<Holding>();
        int freed = 0;
        var lessUrgent =
                holdings.reversed().stream()
                        .filter(holding -> holding.claim.priority() > priority)
                        .filter(holding -> holding.claim.by() != null)
                        .filter(holding -> holding.claim.by().isWaiting())
                        .sorted(Comparator.comparing(holding -> -(long) holding.claim.priority()))
                        .toList();
        for (var holding : lessUrgent) {
            if (freed < needed) {
                victims.add(holding);
                freed += holding.places;
            }
        }
        if (freed < needed) {
            return 0;
        }
        holdings.removeAll(victims);
        lost.addAll(victims);
        for (var holding : victims) {
            holding.claim.by().interrupt(new Preemption(resource, holding.places, holding.since));
        }
        return freed;
    }

    /// Releases units: first those that the event holds, then those that it lost to preemption,
    /// then those of other holders, since any event may release a resource.
    ///
    /// @return the number of units that become free
    int release(RunningEvent by, int places) {
        int left = reduce(holdings, by, places);
        int gone = left - reduce(lost, by, left);
        left -= gone;
        for (var holding : List.copyOf(holdings)) {
            left = reduce(holdings, holding.claim.by(), left);
        }
        return places - gone;
    }

    /// @return how many of `places` are left
    private static int reduce(List<Holding> among, RunningEvent by, int places) {
        int left = places;
        for (var holding : List.copyOf(among).reversed()) {
            if (Objects.equals(holding.claim.by(), by)) {
                int given = Math.min(left, holding.places);
                holding.places -= given;
                left -= given;
            }
        }
        among.removeIf(holding -> holding.places == 0);
        return left;
    }
}
