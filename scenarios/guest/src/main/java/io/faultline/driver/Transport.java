package io.faultline.driver;

import java.util.List;
import java.util.Map;

/// A protocol over which requests are sent.
interface Transport {

    /// The only server of a cluster whose transport finds the member that accepts writes.
    String PRIMARY = "the primary";

    /// Where a request can be sent, in the order of failover.
    List<String> servers(DriverArguments request);

    /// How often a failed request may be sent again.
    int retries();

    /// A successful response.
    ///
    /// @param account the request and its status, for people
    /// @param documents the body of the response, all records of a topic, or the first column of
    ///   all rows; empty if nothing was found
    record Answer(String account, List<String> documents) {}

    /// Sends a request once.
    ///
    /// @param values of the placeholders
    Answer send(String server, DriverArguments request, Map<String, String> values)
            throws RequestException, InterruptedException;
}
