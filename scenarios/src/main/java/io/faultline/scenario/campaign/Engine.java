package io.faultline.scenario.campaign;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/// Where the runs of campaigns take place. Whatever is done with runs, this is all that it knows of
/// where they are made.
public interface Engine extends AutoCloseable {

    /// A jar that makes runs elsewhere: it names its own in `META-INF/services`.
    interface Provider {

        /// What it is called on the command line.
        String name();

        /// Reaches for the machines that make the runs.
        ///
        /// @param master the address of their cluster; that of its own settings if left out
        /// @throws IllegalArgumentException if that is no address
        /// @throws EngineLostException if there is nothing to be reached
        Engine engine(Optional<String> master);
    }

    /// Makes runs until there are no more tasks.
    ///
    /// @param tasks may be endless; asked by one thread at a time, and for no more than can be
    ///   begun at once, so that their source can end at any time
    /// @param records is given what was made of each task, in any order, perhaps by several threads
    ///   at once
    /// @throws EngineLostException if it can make no more of them
    void run(Iterator<Task> tasks, Consumer<RunRecord> records);

    /// Gives up what is being run, without a record of it, and takes no more tasks. May be called
    /// from any thread.
    void interrupt();

    /// Lets go of the machines that make runs.
    @Override
    default void close() {}
}
