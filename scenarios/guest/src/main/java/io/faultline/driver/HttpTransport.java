package io.faultline.driver;

import com.jayway.jsonpath.Configuration;

import io.faultline.driver.RequestException.Cause;

import java.net.ConnectException;
import java.net.CookieManager;
import java.net.CookiePolicy;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// HTTP/1.1 with persistent connections.
final class HttpTransport implements Transport {

    private static final int REDIRECTION = 3;
    private static final int FOUND = 302;
    private static final int SEE_OTHER = 303;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int REQUEST_TIMEOUT = 408;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final DriverArguments settings;
    private final SessionSetup setup;
    private final Duration timeout;
    private final HttpClient client;

    HttpTransport(DriverArguments settings, SessionSetup setup) throws NoSuchAlgorithmException {
        this.settings = settings;
        this.setup = setup;
        timeout = settings.duration("timeout");
        var builder = HttpClient.newBuilder();
        if (!setup.isEmpty()) {
            builder.cookieHandler(new CookieManager(null, CookiePolicy.ACCEPT_ALL));
        }
        client =
                builder.version(HttpClient.Version.HTTP_1_1)
                        // It expires first, so that a request that was never sent counts as
                        // refused.
                        .connectTimeout(timeout.minus(timeout.dividedBy(100)))
                        // The default context would load all trusted certificates in every run.
                        .sslContext(SSLContext.getInstance("TLS"))
                        .sslParameters(new SSLParameters())
                        .build();
    }

    @Override
    public List<String> servers(DriverArguments request) {
        return settings.words("hosts");
    }

    @Override
    public int retries() {
        return settings.number("retries");
    }

    @Override
    public Answer send(String server, DriverArguments request, Map<String, String> values)
            throws RequestException, InterruptedException {
        if (setup.isEmpty()) {
            return answer(attempt(server, request, values), request);
        }
        SessionSetup.Sender sender = step -> read(attempt(server, step, Map.of()), step).getFirst();
        int completions = setup.runAfter(0, sender);
        var reply = attempt(server, request, values);
        if (reply.response.statusCode() == UNAUTHORIZED && isListed(UNAUTHORIZED, "refused")) {
            setup.runAfter(completions, sender);
            reply = attempt(server, request, values);
        }
        return answer(reply, request);
    }

    private Answer answer(Reply reply, DriverArguments request) throws RequestException {
        var documents = read(reply, request);
        return new Answer(
                reply.what + " got status " + reply.response.statusCode(),
                request.optional("save.id").filter(SavedValues.LOCATION::equals).isPresent()
                        ? location(reply)
                        : documents);
    }

    /// The last segment of the path in the header `Location`.
    private static List<String> location(Reply reply) {
        try {
            return reply
                    .response
                    .headers()
                    .firstValue("Location")
                    .map(it -> URI.create(it).getPath())
                    .stream()
                    .flatMap(path -> Stream.of(path.split("/")).reduce((_, last) -> last).stream())
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    /// @param what the method and target of its request
    private record Reply(String what, HttpResponse<String> response) {}

    private Reply attempt(String server, DriverArguments request, Map<String, String> values)
            throws RequestException, InterruptedException {
        var path =
                setup.saved()
                        .fill(
                                Placeholders.fill(request.text("path"), values),
                                it ->
                                        URLEncoder.encode(it, StandardCharsets.UTF_8)
                                                .replace("+", "%20"));
        var target = server + ":" + settings.text("port") + path;
        var what = request.text("method") + " " + target;
        return new Reply(what, exchange(build(target, request, values), what));
    }

    private List<String> read(Reply reply, DriverArguments request) throws RequestException {
        var what = reply.what;
        var response = reply.response;
        int status = response.statusCode();
        if (status == NOT_FOUND
                && (request.text("operation").equals("read")
                        || request.optional("mayBeMissing").isPresent())) {
            return List.of();
        }
        if (!isListed(status, "ok")) {
            boolean isTransient =
                    status >= SERVER_ERROR
                            || status == REQUEST_TIMEOUT
                            || status == TOO_MANY_REQUESTS;
            throw new RequestException(
                    isTransient ? Cause.UNAVAILABLE : Cause.REJECTED,
                    "%s got status %s %s%s"
                            .formatted(
                                    what,
                                    status,
                                    RequestException.quote(response.body()),
                                    redirectAdvice(response, request)),
                    isListed(status, "refused"));
        }
        var body =
                response.body().startsWith(BYTE_ORDER_MARK)
                        ? response.body().substring(1)
                        : response.body();
        if (List.of("list", "copy").contains(request.text("operation"))
                && request.optional("pageParameter").isEmpty()
                && (Pagination.linksToNext(response.headers().allValues("Link"))
                        || Pagination.announcesNext(body))) {
            throw RequestException.unreadable(
                    "%s got only the first page of a list, %s; set pageParameter, or request all items at once"
                            .formatted(what, RequestException.quote(body)));
        }
        return List.of(body);
    }

    private static String redirectAdvice(HttpResponse<String> response, DriverArguments request) {
        int status = response.statusCode();
        if (status / 100 != REDIRECTION) {
            return "";
        }
        return !request.text("method").equals("GET") && (status == FOUND || status == SEE_OTHER)
                ? "; if that means success, add %s to http.ok".formatted(status)
                : "; redirects are not followed, so request %s directly"
                        .formatted(response.headers().firstValue("Location").orElse("the target"));
    }

    private boolean isListed(int status, String list) {
        var statuses = settings.words(list);
        var exact = Integer.toString(status);
        var other = settings.words(list.equals("ok") ? "refused" : "ok");
        return statuses.contains(exact)
                || statuses.contains(exact.charAt(0) + "xx") && !other.contains(exact);
    }

    private HttpRequest build(String target, DriverArguments request, Map<String, String> values)
            throws RequestException {
        var saved = setup.saved();
        var builder = HttpRequest.newBuilder(URI.create("http://" + target));
        var json =
                request.optional("json")
                        .map(it ->
                                saved.fill(
                                        Placeholders.fillJson(it, values),
                                        HttpTransport::inJsonString));
        json.ifPresent(_ -> builder.header("Content-Type", "application/json"));
        var headers = new LinkedHashMap<>(settings.below("headers").values());
        headers.values().removeIf(value -> !saved.canFill(value)); // The login comes first.
        headers.putAll(request.below("headers").values());
        try {
            headers.forEach((name, value) ->
                    builder.setHeader(
                            name, saved.fill(Placeholders.fill(value, values), it -> it)));
        } catch (IllegalArgumentException e) {
            throw new RequestException(
                    Cause.REJECTED, "a saved value cannot be sent: " + e.getMessage(), true);
        }
        var body =
                json.or(() ->
                        request.optional("body")
                                .map(it ->
                                        saved.fill(Placeholders.fill(it, values), value -> value)));
        return builder.method(
                        request.text("method"),
                        body.map(BodyPublishers::ofString).orElse(BodyPublishers.noBody()))
                .build();
    }

    private static String inJsonString(String text) {
        var array = Configuration.defaultConfiguration().jsonProvider().toJson(List.of(text));
        return array.substring(2, array.length() - 2);
    }

    /// The timeout of a request would not cover the body of its response.
    private HttpResponse<String> exchange(HttpRequest request, String what)
            throws RequestException, InterruptedException {
        var response = client.sendAsync(request, BodyHandlers.ofString());
        try {
            return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            response.cancel(true);
            throw new RequestException(
                    "%s timed out after %s ms".formatted(what, timeout.toMillis()));
        } catch (ExecutionException e) {
            var cause = e.getCause();
            throw cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException
                    ? new RequestException(Cause.UNAVAILABLE, what + " could not connect", true)
                    : new RequestException(what + " failed: " + cause);
        }
    }
}
