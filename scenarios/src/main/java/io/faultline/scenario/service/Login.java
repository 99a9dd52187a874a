package io.faultline.scenario.service;

import java.util.Optional;

/// Follows the first messages of a client, so that the server accepts any user, password and
/// database name.
@FunctionalInterface
interface Login {
    /// For a server that needs no help.
    Login UNCHANGED = received -> Optional.of(Step.last(received));

    /// @param received the client's bytes that no earlier step has consumed
    /// @return empty if they hold no whole message yet
    Optional<Step> next(byte[] received);

    /// What becomes of one message.
    ///
    /// @param forwarded what the server reads in its place
    /// @param provision what must exist before it does
    /// @param isLast whether all later bytes pass unseen
    record Step(int consumed, byte[] forwarded, Optional<Provision> provision, boolean isLast) {
        static Step last(byte[] received) {
            return new Step(received.length, received, Optional.empty(), true);
        }
    }

    /// Creates a user or database, in an administrator's session of its own.
    interface Provision {
        /// All messages of the session, up to the one that ends it.
        byte[] request();

        /// @param response all that the server has sent
        /// @return what the client gets before it is disconnected, if the session has failed
        Optional<byte[]> refusal(byte[] response);
    }
}
