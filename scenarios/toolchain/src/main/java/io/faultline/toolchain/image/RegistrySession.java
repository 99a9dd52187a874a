package io.faultline.toolchain.image;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Sends requests for one repository, and logs in when the registry asks for it.
final class RegistrySession {

    private static final Pattern VALID_TOKEN = Pattern.compile("\\p{Graph}+");

    /// OAuth rejects an expired refresh token with 400.
    private static final Set<Integer> LOGIN_REJECTIONS =
            Set.of(
                    HttpURLConnection.HTTP_BAD_REQUEST,
                    HttpURLConnection.HTTP_UNAUTHORIZED,
                    HttpURLConnection.HTTP_FORBIDDEN);

    private final ImageReference image;
    private final HttpRequests http;
    private final StoredLogins logins;
    private URI apiUri;
    private boolean hasSearchedLogins;
    private Optional<Login> login = Optional.empty();
    private Optional<String> authorizationHeader = Optional.empty();

    RegistrySession(ImageReference image, HttpRequests http, StoredLogins logins) {
        this.image = image;
        this.http = http;
        this.logins = logins;
    }

    /// Returns a response with status 200 or 206.
    ///
    /// @param path below the repository
    /// @param missing the message for status 404
    /// @throws IOException if another attempt may succeed
    HttpRequests.Response get(String path, Map<String, String> headers, String missing)
            throws IOException {
        var uri = apiUri().resolve(image.repository() + "/" + path);
        var response = http.get(uri, headers, authorizationHeader);
        // A token can expire during a pull. The target of a redirect must not ask for the login.
        if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                && HttpRequests.hasSameOrigin(uri, response.uri())) {
            var challenges = response.authenticationChallenges();
            response.close();
            authorizationHeader = Optional.of(answerChallenges(challenges));
            response = http.get(uri, headers, authorizationHeader);
        }
        if (response.status() == HttpURLConnection.HTTP_OK
                || response.status() == HttpURLConnection.HTTP_PARTIAL) {
            return response;
        }
        try (var failed = response) {
            if (failed.status() == HttpURLConnection.HTTP_FORBIDDEN
                    && !HttpRequests.hasSameOrigin(uri, failed.uri())) {
                throw ImageException.of(
                        "%s, to which %s redirects, has answered with HTTP status 403; allow that"
                                + " host in your firewall or proxy",
                        failed.uri().getHost(), image.registry());
            }
            throw failed.status() == HttpURLConnection.HTTP_NOT_FOUND
                    ? ImageException.of("%s", missing)
                    : errorForResponse(failed);
        }
    }

    private URI apiUri() throws IOException {
        if (apiUri == null) {
            var plain = URI.create("http://" + image.apiHost() + "/v2/");
            if (plain.getHost() == null) {
                throw ImageException.of(
                        "%s is not a valid host name; correct the registry", image.registry());
            }
            apiUri =
                    Proxies.isLoopback(plain) && servesPlainHttp(plain)
                            ? plain
                            : URI.create("https://" + image.apiHost() + "/v2/");
        }
        return apiUri;
    }

    /// A TLS server answers plain HTTP with status 400, an alert or a closed connection.
    private boolean servesPlainHttp(URI plain) throws IOException {
        try (var response = http.get(plain, Map.of(), Optional.empty())) {
            return response.status() != HttpURLConnection.HTTP_BAD_REQUEST;
        } catch (ConnectException e) {
            // Without a port in the name, HTTPS has another one.
            if (plain.getPort() >= 0) {
                throw e;
            }
            return false;
        } catch (IOException _) {
            return false;
        }
    }

    private String answerChallenges(List<Challenge> challenges) throws IOException {
        if (!hasSearchedLogins) {
            login = logins.find(image);
            hasSearchedLogins = true;
        }
        var bearer = challenges.stream().filter(it -> it.scheme().equals("bearer")).findFirst();
        if (bearer.isPresent()) {
            return "Bearer " + obtainToken(bearer.get(), login);
        }
        if (challenges.stream().noneMatch(it -> it.scheme().equals("basic"))) {
            throw ImageException.of(
                    "%s offers neither Bearer nor Basic authentication; pull the image with Docker"
                            + " or Podman",
                    image.registry());
        }
        return login.orElseThrow(this::accessDeniedError).basicAuthorization();
    }

    private String obtainToken(Challenge challenge, Optional<Login> account) throws IOException {
        var realm =
                HttpRequests.resolveLocation(
                        apiUri, challenge.parameters().getOrDefault("realm", ""));
        var query =
                "scope="
                        + urlEncode("repository:" + image.repository() + ":pull")
                        + Optional.ofNullable(challenge.parameters().get("service"))
                                .map(it -> "&service=" + urlEncode(it))
                                .orElse("");
        try (var response =
                account.filter(Login::isRefreshToken).isPresent()
                        ? http.post(
                                realm,
                                query
                                        + "&client_id=faultline&grant_type=refresh_token&refresh_token="
                                        + urlEncode(account.get().secret()))
                        : http.get(
                                URI.create(
                                        realm + (realm.getRawQuery() == null ? "?" : "&") + query),
                                Map.of(),
                                account.map(Login::basicAuthorization))) {
            if (account.isPresent() && LOGIN_REJECTIONS.contains(response.status())) {
                // The login may have expired, and a public image needs none.
                return obtainToken(challenge, Optional.empty());
            }
            if (response.status() != HttpURLConnection.HTTP_OK) {
                throw errorForResponse(response);
            }
            return obtainToken(response.body().readNBytes(ImageLimits.MAX_DOCUMENT_BYTES))
                    .orElseThrow(() ->
                            ImageException.of(
                                    "%s has answered without a valid token; pull the image"
                                            + " with Docker or Podman",
                                    realm.getHost()));
        }
    }

    private static Optional<String> obtainToken(byte[] answer) {
        try {
            var json = JsonValue.parse(answer, "the answer");
            return Stream.of("token", "access_token")
                    .map(it -> json.get(it).text())
                    .filter(VALID_TOKEN.asMatchPredicate())
                    .findFirst();
        } catch (ImageException _) {
            return Optional.empty();
        }
    }

    /// The body is not shown, because a server may repeat a credential in it.
    private ImageException errorForResponse(HttpRequests.Response response) throws IOException {
        Retries.checkStatus(response);
        return response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                        || response.status() == HttpURLConnection.HTTP_FORBIDDEN
                ? accessDeniedError()
                : ImageException.of(
                        "%s has answered with HTTP status %s; check that 'docker pull' works for"
                                + " this image",
                        response.uri().getHost(), response.status());
    }

    private ImageException accessDeniedError() {
        return ImageException.of(
                "%s denies access %s, or has no such image; check the name, build the image, or run"
                        + " 'docker login %1$s'",
                image.registry(), login.isPresent() ? "with your stored login" : "without a login");
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
