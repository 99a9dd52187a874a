package io.faultline.benchmark.peer;

import io.faultline.benchmark.Subject;
import io.faultline.benchmark.hold.Hops;
import io.faultline.benchmark.hold.Place;

import umontreal.ssj.simevents.Event;
import umontreal.ssj.simevents.Simulator;
import umontreal.ssj.simevents.eventlist.EventList;

/// The hold model in the event view of SSJ: a new event object for each arrival, as its tutorials
/// do. Its time is a double, here of nanoseconds.
public final class SsjHops implements Subject, Place.World {

    private final Simulator simulator;
    private final Hops hops;
    private final Place[] places;

    public SsjHops(Hops hops, EventList events) {
        this.hops = hops;
        places = Place.all(this, hops.places());
        simulator = new Simulator(events);
        for (int token = 0; token < hops.tokens(); token++) {
            arrivalAt(hops.start(token)).schedule(hops.first(token));
        }
    }

    @Override
    public void run(int operations) {
        hops.begin(operations);
        simulator.start();
    }

    @Override
    public long checksum() {
        return hops.checksum();
    }

    @Override
    public void arrive(int index) {
        if (hops.arrive(index)) {
            simulator.stop();
        }
        var increment = hops.increment();
        arrivalAt(hops.next(index)).schedule(increment);
    }

    private Arrival arrivalAt(int index) {
        var place = places[index];
        return switch (place.index() % 4) {
            case 0 -> new North(place);
            case 1 -> new East(place);
            case 2 -> new South(place);
            default -> new West(place);
        };
    }

    private abstract class Arrival extends Event {
        private final Place place;

        Arrival(Place place) {
            super(simulator);
            this.place = place;
        }

        final void arrive() {
            place.arrive();
        }
    }

    private final class North extends Arrival {
        North(Place place) {
            super(place);
        }

        @Override
        public void actions() {
            arrive();
        }
    }

    private final class East extends Arrival {
        East(Place place) {
            super(place);
        }

        @Override
        public void actions() {
            arrive();
        }
    }

    private final class South extends Arrival {
        South(Place place) {
            super(place);
        }

        @Override
        public void actions() {
            arrive();
        }
    }

    private final class West extends Arrival {
        West(Place place) {
            super(place);
        }

        @Override
        public void actions() {
            arrive();
        }
    }
}
