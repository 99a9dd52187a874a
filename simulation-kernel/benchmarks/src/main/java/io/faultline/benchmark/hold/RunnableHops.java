package io.faultline.benchmark.hold;

import io.faultline.benchmark.Subject;
import io.faultline.kernel.Simulation;

/// The hold model on the same simulation, with a lambda for each event.
public final class RunnableHops implements Subject, Place.World {

    private final Simulation simulation = new Simulation(1);
    private final Hops hops;
    private final Place[] places;

    public RunnableHops(Hops hops) {
        this.hops = hops;
        places = Place.all(this, hops.places());
        simulation.within(() -> {
            for (int token = 0; token < hops.tokens(); token++) {
                int start = hops.start(token);
                simulation.after(hops.first(token), 0, () -> post(start));
            }
        });
    }

    private void post(int index) {
        var place = places[index];
        switch (place.index() % 4) {
            case 0 -> simulation.post(place::arrive);
            case 1 -> simulation.post(place::arrive);
            case 2 -> simulation.post(place::arrive);
            default -> simulation.post(place::arrive);
        }
    }

    @Override
    public void arrive(int place) {
        if (hops.arrive(place)) {
            simulation.stop();
        }
        simulation.sleep(hops.increment());
        post(hops.next(place));
    }

    @Override
    public void run(int operations) {
        hops.begin(operations);
        simulation.run();
    }

    @Override
    public long checksum() {
        return hops.checksum();
    }
}
