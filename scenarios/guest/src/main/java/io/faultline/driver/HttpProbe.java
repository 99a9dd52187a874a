package io.faultline.driver;

import io.faultline.driver.ProbeFinding.Page;
import io.faultline.driver.ProbeFinding.Purpose;
import io.faultline.driver.ProbeFinding.Server;
import io.faultline.driver.ProbeFinding.ServerError;

import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Sends the requests of [ServiceProbe] to one port.
final class HttpProbe {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_REDIRECTS = 5;
    private static final int MIN_REDIRECT_STATUS = 300;
    private static final int MIN_SERVER_ERROR_STATUS = 500;
    private static final String UNKNOWN_PATH = "/faultline-has-no-such-path";
    private static final String LOCALHOST = "localhost";

    private final HttpClient client;
    private final Optional<String> authorization;
    private Server server;
    private String lastFailure = "";
    private boolean hasTimedOut;

    /// @param authorization the value of `Authorization` with which to repeat a request after
    ///   status 401
    HttpProbe(HttpClient client, Server server, Optional<String> authorization) {
        this.authorization = authorization;
        this.client = client;
        this.server = server;
    }

    Server server() {
        return server;
    }

    /// Why its last request did not succeed.
    String lastFailure() {
        return lastFailure;
    }

    /// Whether the application has started. Until then, a proxy in front of it answers with 502.
    boolean isUp(List<String> paths) throws InterruptedException {
        for (var path : paths) {
            var status = sendGet(path).map(HttpResponse::statusCode);
            if (status.isEmpty() || status.get() < MIN_SERVER_ERROR_STATUS) {
                return status.isPresent();
            }
        }
        return false;
    }

    /// Reports each path that answers, as soon as it has. A server that is set up for a developer's
    /// machine may answer only under the name `localhost`, which then stays in use.
    ///
    /// @return whether there is one
    boolean findHealthyPages(List<String> paths, Consumer<Page> onPage)
            throws InterruptedException {
        var plain = server;
        for (var name : List.of("", LOCALHOST)) {
            server = new Server(plain.host(), plain.port(), plain.usesTls(), name);
            var fallback = fetchPage(Purpose.HEALTH, UNKNOWN_PATH);
            boolean isFound = false;
            for (var path : paths) {
                var page = fetchPage(Purpose.HEALTH, path);
                // A single-page application answers every path with its front page.
                if (page.isPresent()
                        && (path.equals("/")
                                || !page.map(Page::body).equals(fallback.map(Page::body)))) {
                    onPage.accept(new Page(server, Purpose.HEALTH, page.get().path(), "", false));
                    isFound = true;
                }
            }
            if (isFound) {
                return true;
            }
        }
        server = plain;
        int own = fetchStatus("/");
        server = new Server(plain.host(), plain.port(), plain.usesTls(), LOCALHOST);
        if (fetchStatus("/") == own) {
            server = plain;
        }
        return false;
    }

    /// A gateway's error on any path, or another server error that is not merely its answer to
    /// unknown paths.
    Optional<ServerError> findError(List<String> paths) throws InterruptedException {
        int unknown = fetchStatus(UNKNOWN_PATH);
        if (unknown == 0) {
            // Any other failure may be that of another protocol.
            return hasTimedOut && fetchStatus("/") == 0
                    ? Optional.of(
                            new ServerError(
                                    server.host(), server.port(), "/", ServerError.TIMED_OUT))
                    : Optional.empty();
        }
        var errors = new ArrayList<ServerError>();
        for (var path : paths) {
            int status = fetchStatus(path);
            if (status >= MIN_SERVER_ERROR_STATUS
                    && status != HttpURLConnection.HTTP_NOT_IMPLEMENTED) {
                errors.add(new ServerError(server.host(), server.port(), path, status));
            }
        }
        return errors.stream()
                .filter(it ->
                        it.isFromGateway()
                                || it.status() != unknown
                                || errors.size() == paths.size())
                .min(
                        Comparator.comparing((ServerError it) -> !it.isFromGateway())
                                .thenComparing(it -> it.path().length()));
    }

    /// @param request its `method`, `path` and `body`, and the section `header`
    void send(DriverArguments request) throws InterruptedException {
        var path = request.requiredText("path");
        var builder =
                HttpRequest.newBuilder()
                        .method(
                                request.requiredText("method"),
                                HttpRequest.BodyPublishers.ofString(request.requiredText("body")));
        request.section("header").values().forEach(builder::header);
        send(path, builder);
    }

    private int fetchStatus(String path) throws InterruptedException {
        return sendGet(path).map(HttpResponse::statusCode).orElse(0);
    }

    /// The successful response to a request, after its redirects within this server. A document or
    /// a collection may only move to the same path, as with a trailing slash: many applications
    /// redirect every unknown path to their login page.
    Optional<Page> fetchPage(Purpose purpose, String first) throws InterruptedException {
        var path = first;
        for (int i = 0; i <= MAX_REDIRECTS; i++) {
            var response = sendGet(path);
            boolean isProtected =
                    purpose != Purpose.HEALTH
                            && authorization.isPresent()
                            && response.filter(it ->
                                            it.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED)
                                    .isPresent();
            if (isProtected) {
                response = sendGet(path, authorization);
            }
            if (response.isPresent() && response.get().statusCode() < MIN_REDIRECT_STATUS) {
                return Optional.of(
                        new Page(server, purpose, path, response.get().body(), isProtected));
            }
            var target =
                    response.flatMap(Redirect::in)
                            .filter(it -> purpose == Purpose.HEALTH || it.keepsPath())
                            .map(Redirect::to)
                            .filter(it ->
                                    List.of(server.host(), LOCALHOST).contains("" + it.getHost()));
            if (target.isEmpty()) {
                break;
            }
            path =
                    (target.get().getRawPath().isEmpty() ? "/" : target.get().getRawPath())
                            + (target.get().getRawQuery() == null
                                    ? ""
                                    : "?" + target.get().getRawQuery());
        }
        return Optional.empty();
    }

    private Optional<HttpResponse<String>> sendGet(String path) throws InterruptedException {
        return sendGet(path, Optional.empty());
    }

    private Optional<HttpResponse<String>> sendGet(String path, Optional<String> authorization)
            throws InterruptedException {
        var request = HttpRequest.newBuilder();
        if (!server.hostHeader().isEmpty()) {
            request.header("Host", server.hostHeader());
        }
        authorization.ifPresent(it -> request.header("Authorization", it));
        return send(path, request);
    }

    private Optional<HttpResponse<String>> send(String path, HttpRequest.Builder request)
            throws InterruptedException {
        var address = server.host() + ":" + server.port() + path;
        request.uri(URI.create((server.usesTls() ? "https://" : "http://") + address));
        hasTimedOut = false;
        var pending = client.sendAsync(request.build(), BodyHandlers.ofString());
        try {
            return recordResponse(address, pending.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException _) {
            pending.cancel(true);
            hasTimedOut = true;
            lastFailure = "GET %s timed out".formatted(address);
        } catch (ExecutionException e) {
            lastFailure =
                    "GET "
                            + address
                            + (e.getCause() instanceof ConnectException
                                    ? " could not connect"
                                    : " failed: " + e.getCause());
        }
        return Optional.empty();
    }

    private Optional<HttpResponse<String>> recordResponse(
            String address, HttpResponse<String> response) {
        lastFailure = "GET %s got status %s".formatted(address, response.statusCode());
        return Optional.of(response);
    }
}
