package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.toolchain.BuildEnvironment;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/// Where requests may go. Only the last test opens a connection, on loopback.
class RoutesTest {

    private static Proxies.Route route(String url, Map<String, String> variables) {
        return new Proxies(new BuildEnvironment(variables)).routeTo(URI.create(url));
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.example, https://b.example/x",
        "https://a.example/v2/, /x",
        "http://127.0.0.1:1, http://localhost:2/x",
        "http://[::1]:1, https://b.example/x"
    })
    void aRedirectMayLeadToHttpsOrFromLoopbackToLoopback(URI server, String location) {
        assertThat(HttpRequests.resolveLocation(server, location)).hasPath("/x");
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.example, http://a.example/secret",
        "https://a.example, http://127.0.0.1/secret",
        "http://127.0.0.1, http://127.0.0.1.example/secret",
        "http://127.0.0.1, file:///secret",
        "https://a.example, https://b.example/a secret"
    })
    void anInsecureOrInvalidRedirectIsRefusedWithoutRevealingItsUrl(URI server, String location) {
        assertThatThrownBy(() -> HttpRequests.resolveLocation(server, location))
                .hasMessageContaining("not a valid HTTPS URL")
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "a.example, '', false",
        "a.example, *, true",
        "b.a.example, 'x, .A.example', true",
        "ba.example, a.example, false",
        "a.example, a.example:443, true",
        "a.example:5000, a.example:443, false",
        "192.0.2.9, 192.0.2.0/28, true",
        "192.0.2.17, 192.0.2.0/28, false",
        "localhost:5000, '', true"
    })
    void hostsInTheNoProxyVariableBypassTheProxy(String host, String exempt, boolean isDirect) {
        var proxied =
                new Proxies.Route(
                        Optional.of(
                                new Proxy(
                                        Proxy.Type.HTTP,
                                        InetSocketAddress.createUnresolved("proxy.example", 3128))),
                        Optional.of(new Login("ann", "p@ss")));

        assertThat(
                        route(
                                "https://" + host,
                                Map.of(
                                        "https_proxy",
                                        "ann:p%40ss@proxy.example:3128",
                                        "NO_PROXY",
                                        exempt)))
                .isEqualTo(isDirect ? Proxies.Route.DIRECT : proxied);
    }

    @Test
    void anInvalidProxyUrlIsKeptOutOfTheError() {
        assertThatThrownBy(() ->
                        route(
                                "https://a.example",
                                Map.of("HTTPS_PROXY", "http://ann:my secret@proxy.example")))
                .hasMessageStartingWith("HTTPS_PROXY is not")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aProxyGetsItsLoginWhenItAsks() throws IOException {
        try (var proxy = new TestRegistry();
                var target = new TestRegistry()) {
            proxy.addInterceptor(it -> {
                it.getResponseHeaders().set("Proxy-Authenticate", "Basic realm=\"proxy\"");
                return TestRegistry.sendResponse(
                        it,
                        TestRegistry.basicAuthorization("ann", "secret")
                                        .equals(
                                                it.getRequestHeaders()
                                                        .getFirst("Proxy-Authorization"))
                                ? 204
                                : 407,
                        new byte[0]);
            });
            var route =
                    route(
                            "https://a.example",
                            Map.of("HTTPS_PROXY", "http://ann:secret@" + proxy.address()));

            try (var response =
                    new HttpRequests(_ -> route)
                            .get(
                                    URI.create("http://" + target.address() + "/v2/"),
                                    Map.of(),
                                    Optional.empty())) {
                assertThat(response.status()).isEqualTo(204);
            }
            assertThat(target.requests()).isEmpty();
        }
    }
}
