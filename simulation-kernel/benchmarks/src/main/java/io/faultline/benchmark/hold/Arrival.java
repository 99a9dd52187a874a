package io.faultline.benchmark.hold;

import io.faultline.kernel.PostedEvent;

/// The event of the hold model, written by hand: four classes of it, as many as there are entity
/// classes.
public abstract class Arrival extends PostedEvent {

    private final Place place;

    Arrival(Place place) {
        this.place = place;
    }

    /// A new event at a place.
    public static Arrival at(Place place) {
        return switch (place.index() % 4) {
            case 0 -> new North(place);
            case 1 -> new East(place);
            case 2 -> new South(place);
            default -> new West(place);
        };
    }

    final void arrive() {
        place.arrive();
    }

    static final class North extends Arrival {
        North(Place place) {
            super(place);
        }

        @Override
        protected void run() {
            arrive();
        }
    }

    static final class East extends Arrival {
        East(Place place) {
            super(place);
        }

        @Override
        protected void run() {
            arrive();
        }
    }

    static final class South extends Arrival {
        South(Place place) {
            super(place);
        }

        @Override
        protected void run() {
            arrive();
        }
    }

    static final class West extends Arrival {
        West(Place place) {
            super(place);
        }

        @Override
        protected void run() {
            arrive();
        }
    }
}
