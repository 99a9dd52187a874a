package io.faultline.toolchain.image;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Sends the requests of a pull, and follows redirects. It uses [HttpURLConnection], because the
/// JDK's newer client has no timeout for a body that stalls.
///
/// No message shows more of a URL than its host, because a redirect's query is a credential.
record HttpRequests(Function<URI, Proxies.Route> proxyRoutes) {

    private static final int CONNECT_TIMEOUT_MILLIS = 15_000;
    private static final int READ_TIMEOUT_MILLIS = 60_000;
    private static final int MAX_REDIRECTS = 10;
    private static final Set<Integer> REDIRECT_STATUSES = Set.of(301, 302, 303, 307, 308);
    private static final String DISABLED_SCHEMES_PROPERTY =
            "jdk.http.auth.tunneling.disabledSchemes";

    /// @param uri the one that has answered, after redirects
    record Response(URI uri, int status, HttpURLConnection connection) implements AutoCloseable {

        Optional<String> header(String name) {
            return Optional.ofNullable(connection.getHeaderField(name));
        }

        List<Challenge> authenticationChallenges() {
            return connection.getHeaderFields().entrySet().stream()
                    .filter(it -> "WWW-Authenticate".equalsIgnoreCase(it.getKey()))
                    .flatMap(it -> it.getValue().stream())
                    .flatMap(it -> Challenge.parse(it).stream())
                    .toList();
        }

        /// Only for a successful status.
        InputStream body() throws IOException {
            return connection.getInputStream();
        }

        @Override
        public void close() {
            connection.disconnect();
        }
    }

    /// @param authorization is sent only to the scheme, host and port of `uri`
    Response get(URI uri, Map<String, String> headers, Optional<String> authorization)
            throws IOException {
        var current = uri;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            var connection = openConnection(current);
            headers.forEach(connection::setRequestProperty);
            if (hasSameOrigin(uri, current)) {
                authorization.ifPresent(it -> connection.setRequestProperty("Authorization", it));
            }
            var response = readResponse(current, connection);
            if (!REDIRECT_STATUSES.contains(response.status())) {
                return response;
            }
            try (response) {
                current = resolveLocation(current, response.header("Location").orElse(""));
            }
        }
        throw ImageException.of(
                "%s redirects more than %s times; ask the registry's administrator",
                uri.getHost(), MAX_REDIRECTS);
    }

    /// Follows no redirect, because the form holds a credential.
    Response post(URI uri, String form) throws IOException {
        var connection = openConnection(uri);
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        try (var out = connection.getOutputStream()) {
            out.write(form.getBytes(StandardCharsets.UTF_8));
        }
        return readResponse(uri, connection);
    }

    private static Response readResponse(URI uri, HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        if (status < 0) {
            connection.disconnect();
            throw new IOException("the answer is not HTTP");
        }
        return new Response(uri, status, connection);
    }

    /// Resolves a URL that a server has named. Only a server on loopback may name one without TLS,
    /// and only on loopback.
    static URI resolveLocation(URI server, String location) {
        try {
            var target = server.resolve(new URI(escapeIllegalCharacters(location)));
            boolean isAllowed =
                    "https".equalsIgnoreCase(target.getScheme())
                            || "http".equalsIgnoreCase(target.getScheme())
                                    && Proxies.isLoopback(server)
                                    && Proxies.isLoopback(target);
            if (isAllowed && target.getHost() != null && !location.isEmpty()) {
                return target;
            }
        } catch (URISyntaxException _) {
            // Its message would show the URL.
        }
        throw ImageException.of(
                "%s refers to an address that is not a valid HTTPS URL; pull the image with Docker"
                        + " or Podman",
                server.getHost());
    }

    /// Some servers leave characters in a signed URL that RFC 3986 forbids.
    private static String escapeIllegalCharacters(String url) {
        return url.chars()
                .mapToObj(it ->
                        "|^{}`".indexOf(it) < 0 ? Character.toString(it) : "%%%02X".formatted(it))
                .collect(Collectors.joining());
    }

    static boolean hasSameOrigin(URI one, URI other) {
        return one.getScheme().equalsIgnoreCase(other.getScheme())
                && one.getHost().equalsIgnoreCase(other.getHost())
                && portOrDefault(one) == portOrDefault(other);
    }

    private static int portOrDefault(URI uri) {
        return uri.getPort() >= 0
                ? uri.getPort()
                : "https".equalsIgnoreCase(uri.getScheme()) ? 443 : 80;
    }

    private HttpURLConnection openConnection(URI uri) throws IOException {
        var route = proxyRoutes.apply(uri);
        if (route.login().isPresent() && System.getProperty(DISABLED_SCHEMES_PROPERTY) == null) {
            // By default the JDK sends no password to the proxy of an HTTPS connection.
            System.setProperty(DISABLED_SCHEMES_PROPERTY, "");
        }
        var url = uri.toURL();
        var connection =
                (HttpURLConnection)
                        (route.proxy().isPresent()
                                ? url.openConnection(route.proxy().get())
                                : url.openConnection());
        route.login().map(ProxyLogin::new).ifPresent(connection::setAuthenticator);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        connection.setReadTimeout(READ_TIMEOUT_MILLIS);
        connection.setRequestProperty("User-Agent", "faultline");
        connection.setRequestProperty("Accept", "*/*");
        return connection;
    }

    private static final class ProxyLogin extends Authenticator {
        private final Login login;
        private boolean wasUsed;

        ProxyLogin(Login login) {
            this.login = login;
        }

        /// Answers once, because the JDK would repeat a wrong password twenty times.
        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            if (wasUsed || getRequestorType() != RequestorType.PROXY) {
                return null;
            }
            wasUsed = true;
            return new PasswordAuthentication(login.user(), login.secret().toCharArray());
        }
    }
}
