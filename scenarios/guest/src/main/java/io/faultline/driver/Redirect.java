package io.faultline.driver;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpResponse;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An HTTP redirect (301, 302, 303, 307 or 308) that the test client received, with its resolved
/// target. [RedirectPolicy] decides how to handle it.
record Redirect(int status, URI from, URI to) {

    private static final int MOVED_PERMANENTLY = 301;
    private static final int FOUND = 302;
    private static final int SEE_OTHER = 303;
    private static final int TEMPORARY_REDIRECT = 307;
    private static final int PERMANENT_REDIRECT = 308;

    private static final List<String> LOGIN_SEGMENTS =
            List.of("login", "logon", "signin", "auth", "authorize", "oauth", "oauth2", "sso");

    /// Empty for any other status, or without a valid `Location`.
    static Optional<Redirect> in(HttpResponse<?> response) {
        int status = response.statusCode();
        var location = response.headers().firstValue("Location");
        if (!List.of(MOVED_PERMANENTLY, FOUND, SEE_OTHER, TEMPORARY_REDIRECT, PERMANENT_REDIRECT)
                        .contains(status)
                || location.isEmpty()) {
            return Optional.empty();
        }
        try {
            var from = response.uri();
            // URI.resolve would drop the last segment of the path.
            var reference =
                    location.get().startsWith("?")
                            ? from.getRawPath() + location.get()
                            : location.get();
            return Optional.of(new Redirect(status, from, from.resolve(new URI(reference))))
                    .filter(it -> !it.to.isOpaque());
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /// Whether the request must be sent again with its method and body.
    boolean preservesMethodAndBody() {
        return status == TEMPORARY_REDIRECT || status == PERMANENT_REDIRECT;
    }

    /// Whether a status may say that a change was made, as in post/redirect/get.
    static boolean mayAcknowledgeWrite(int status) {
        return status == FOUND || status == SEE_OTHER;
    }

    /// Whether the path of its target names a login, and that of the request does not.
    boolean leadsToLogin() {
        return !loginSegments(from).containsAll(loginSegments(to));
    }

    private static List<String> loginSegments(URI uri) {
        var path = uri.getPath().toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
        return Stream.of(path.split("[/.;]")).filter(LOGIN_SEGMENTS::contains).toList();
    }

    /// Whether it leads to the same path, as on another host.
    boolean keepsPath() {
        return List.of(from.getPath().split("/")).equals(List.of(to.getPath().split("/")));
    }

    /// Normalizes the target by masking the parts that vary between writes: path segments with a
    /// digit or a request value, and the values of query parameters.
    String normalisedRoute(Collection<String> values) {
        var path =
                Stream.of(to.getPath().split("/"))
                        .map(it -> it.split(";", -1)[0])
                        .map(it ->
                                it.chars().anyMatch(Character::isDigit) || values.contains(it)
                                        ? "*"
                                        : it)
                        .collect(Collectors.joining("/"));
        var parameters =
                Stream.ofNullable(to.getQuery())
                        .flatMap(it -> Stream.of(it.split("&")))
                        .map(it -> it.split("=", -1)[0]);
        return path + parameters.collect(Collectors.joining("&", "?", ""));
    }
}
