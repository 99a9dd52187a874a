package io.faultline.benchmark.hold;

import java.util.Arrays;

/// The state of one place in the hold model. Every simulator keeps one for each place and loads it
/// in each event, as an entity is loaded, so that all have the same working set.
///
/// @param world handles the arrivals
/// @param index the number of the place, from 0
public record Place(World world, int index) {

    /// Runs the events.
    public interface World {

        /// Handles an arrival at a place.
        void arrive(int place);
    }

    /// The places of a world.
    public static Place[] all(World world, int count) {
        var places = new Place[count];
        Arrays.setAll(places, index -> new Place(world, index));
        return places;
    }

    /// Handles an arrival at this place.
    public void arrive() {
        world.arrive(index);
    }
}
