package io.faultline.report.invariant.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.history.RecordedRequests;
import io.faultline.model.observation.ProgramObserved.PortOpened;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

class ServersTest {

    private static final String ACCESS_LOG = "INFO AccessLog call 1: read /orders";
    private static final String WRITE_CALL_LOG = "call 1: write x 1";

    /// The history of a run in which `shop` opens a port, and `client` does not.
    private static ClientHistory history(Servers servers, String ofShop, String ofClient) {
        var trace = new TraceBuilder();
        trace.by("shop", 1, new PortOpened(8080), new Printed(ofShop, false));
        trace.by("client", 2, new Printed(ofClient, false));
        return ClientHistory.of(trace.build(), servers, RecordedRequests.NONE);
    }

    private static List<String> clients(ClientHistory history) {
        return history.calls().stream().map(ClientCall::client).toList();
    }

    @Test
    void callsPrintedByADeclaredServerAreIgnored() {
        var history = history(new Servers(Set.of("shop"), false), WRITE_CALL_LOG, WRITE_CALL_LOG);

        assertThat(clients(history)).containsExactly("client");
        assertThat(history.ignoredServers()).containsExactly("shop");
    }

    @Test
    void withDeclaredClientsEveryProgramWithAPortIsAServer() {
        assertThat(clients(history(new Servers(Set.of(), true), WRITE_CALL_LOG, WRITE_CALL_LOG)))
                .containsExactly("client");
    }

    @Test
    void anAccessLogIsNotMistakenForAClientHistory() {
        assertThat(clients(history(Servers.UNDECLARED, ACCESS_LOG, WRITE_CALL_LOG)))
                .containsExactly("client");
    }

    @Test
    void aPeerThatWritesIsAClient() {
        assertThat(clients(history(Servers.UNDECLARED, "INFO call 1: acquire l", WRITE_CALL_LOG)))
                .containsExactly("shop", "client");
    }

    @Test
    void aPeerThatReadsWhatOthersWriteIsAClient() {
        assertThat(clients(history(Servers.UNDECLARED, "INFO call 1: read x", WRITE_CALL_LOG)))
                .containsExactly("shop", "client");
    }

    @Test
    void aPeerThatPrintsPlainCallsIsAClient() {
        assertThat(clients(history(Servers.UNDECLARED, "call 1: read y", WRITE_CALL_LOG)))
                .containsExactly("shop", "client");
    }

    @Test
    void theOnlyProgramThatReportsCallsIsAClient() {
        assertThat(clients(history(Servers.UNDECLARED, ACCESS_LOG, "started")))
                .containsExactly("shop");
    }
}
