package io.faultline.benchmark.peer

import io.faultline.benchmark.Subject
import io.faultline.benchmark.hold.Hops
import io.faultline.benchmark.hold.Place
import kotlin.time.Duration.Companion.nanoseconds
import kotlin.time.Instant
import org.kalasim.Component
import org.kalasim.Environment
import org.kalasim.createSimulation

/** The hold model in kalasim: each token is a process that holds; nothing is logged or tracked. */
class KalasimHops(private val hops: Hops) : Subject {

    private val places = Place.all({ if (hops.arrive(it)) stop() }, hops.places())

    private val environment: Environment = createSimulation(enableComponentLogger = false) {
        entityTrackingDefaults.disableAll()
        repeat(hops.tokens()) { Token(it, hops, places) }
    }

    override fun run(operations: Int) {
        hops.begin(operations)
        environment.run(until = FAR_FUTURE)
    }

    override fun checksum() = hops.checksum()

    private fun stop() {
        environment.stopSimulation()
    }

    private companion object {
        /** Finite, because a run without an end cannot be stopped from a process. */
        val FAR_FUTURE = Instant.fromEpochSeconds(1_000_000_000_000)
    }

    private class Token(token: Int, private val hops: Hops, private val places: Array<Place>) : Component() {
        private val first = hops.first(token)
        private var place = hops.start(token)

        override fun process() = sequence {
            hold(first.nanoseconds)
            while (true) {
                places[place].arrive()
                val increment = hops.increment()
                place = hops.next(place)
                hold(increment.nanoseconds)
            }
        }
    }
}
