package io.faultline.model.history;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OwnObservation;

/// What the network sees of the HTTP calls of a program that is a client. Responses and failures
/// belong to the oldest pending request of their connection.
public sealed interface ClientTraffic extends OwnObservation {

    Connection connection();

    /// @param number counts the connections of the client
    record Connection(NodeId client, int number, NodeId server, int port) {
        @Override
        public String toString() {
            return server + ":" + port;
        }
    }

    record Connecting(Connection connection) implements ClientTraffic {
        @Override
        public String toString() {
            return "connects to " + connection;
        }
    }

    record Connected(Connection connection) implements ClientTraffic {
        @Override
        public String toString() {
            return "is connected to " + connection;
        }
    }

    /// @param call its name, such as `POST /orders/*/pay`
    record RequestSent(Connection connection, String call, boolean isWrite)
            implements ClientTraffic {
        @Override
        public String toString() {
            return "sends " + call + " to " + connection;
        }
    }

    /// The last byte of a response has arrived.
    record ResponseArrived(Connection connection, String call, int status)
            implements ClientTraffic {

        public boolean isSuccess() {
            return status < 400;
        }

        public boolean isServerError() {
            return status >= 500;
        }

        @Override
        public String toString() {
            return call + " to " + connection + " got status " + status;
        }
    }

    /// @param call empty if the connection was never established
    /// @param crossedIdleClose whether its request crossed the server's closing of the idle
    ///   connection
    record CallFailed(Connection connection, String call, Cause cause, boolean crossedIdleClose)
            implements ClientTraffic {
        @Override
        public String toString() {
            return (call.isEmpty() ? "a connection" : call)
                    + " to "
                    + connection
                    + " "
                    + cause.text;
        }
    }

    /// The connection does not carry HTTP/1, or no longer does. Its pending requests have no
    /// outcome.
    record OtherProtocol(Connection connection) implements ClientTraffic {
        @Override
        public String toString() {
            return "speaks another protocol than HTTP/1 with " + connection;
        }
    }

    /// Why a call has no response.
    enum Cause {
        REFUSED("was refused"),
        RESET("was reset"),
        UNREACHABLE("did not get through"),
        CLOSED_BY_SERVER("was closed by the server before the end of the response"),
        ABANDONED("was abandoned by the client"),
        /// Faultline has ended the load, so it does not count.
        STOPPED("was stopped with the load");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }
}
