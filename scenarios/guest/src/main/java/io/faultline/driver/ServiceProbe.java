package io.faultline.driver;

import com.sun.net.httpserver.HttpServer;

import io.faultline.driver.ProbeFinding.Failure;
import io.faultline.driver.ProbeFinding.Purpose;
import io.faultline.driver.ProbeFinding.Server;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.ssl.SSLParameters;

/// The main class of the program with which `init` examines a system in a simulation. It waits for
/// the service, and prints a [ProbeFinding] for its OpenAPI document, for paths that answer, and
/// for each column in its databases.
///
/// When it has finished, it answers requests on [#COMPLETION_PORT]. A declared client waits for
/// that, and so ends the warm-up.
public final class ServiceProbe {

    public static final int COMPLETION_PORT = 8080;

    /// Where FastAPI, NestJS, Fastify, Django REST framework, Flask, swag, Huma, Spring and others
    /// serve their documents.
    private static final List<String> OPENAPI_PATHS =
            List.of(
                    "/openapi.json",
                    "/api/openapi.json",
                    "/api/v1/openapi.json",
                    "/openapi.yaml",
                    "/openapi",
                    "/swagger.json",
                    "/api/swagger.json",
                    "/swagger/doc.json",
                    "/swagger/v1/swagger.json",
                    "/api-json",
                    "/docs-json",
                    "/api/docs-json",
                    "/docs/json",
                    "/documentation/json",
                    "/api-docs.json",
                    "/api-docs",
                    "/api/schema/",
                    "/schema/",
                    "/apispec_1.json",
                    "/v3/api-docs",
                    "/q/openapi",
                    "/api-docs/swagger-ui-init.js",
                    "/docs/swagger-ui-init.js",
                    "/v1/docs/swagger-ui-init.js");

    private static final List<String> HEALTH_PATHS =
            List.of(
                    "/health",
                    "/healthz",
                    "/healthcheck",
                    "/readyz",
                    "/api/health",
                    "/status",
                    "/up",
                    "/ping",
                    "/",
                    "/api",
                    "/api/",
                    "/docs",
                    "/admin/");
    private static final List<String> API_PREFIXES = List.of("/api/", "/", "/api/v1/", "/v1/");
    private static final List<Integer> TLS_PORTS = List.of(443, 8443);
    private static final int MAX_TABLES = 25;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration ERROR_POLL_INTERVAL = Duration.ofSeconds(10);

    /// A service may create its tables while it already listens.
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    /// How much later than the first host the others may start.
    private static final Duration OTHER_HOSTS_TIMEOUT = Duration.ofSeconds(40);

    private final DriverArguments settings;
    private final long startDeadline;
    private final List<HttpProbe> servers = new ArrayList<>();

    private ServiceProbe(DriverArguments settings) throws GeneralSecurityException {
        this.settings = settings;
        startDeadline = System.nanoTime() + settings.duration("wait").toNanos();
        var client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .sslContext(AnyCertificate.trustAllContext())
                        .sslParameters(new SSLParameters())
                        .build();
        for (var address : settings.spaceSeparatedValues("addresses")) {
            var parts = address.split(":");
            int port = Integer.parseInt(parts[1]);
            servers.add(
                    new HttpProbe(
                            client,
                            new Server(
                                    parts[0],
                                    port,
                                    settings.optionalText("tls")
                                            .map(Boolean::valueOf)
                                            .orElse(TLS_PORTS.contains(port)),
                                    ""),
                            settings.optionalText("account")));
        }
    }

    /// @param arguments as for [DriverArguments]: `addresses`, the best first; `health`, further
    ///   paths to try; `wait`; any `account`; and the settings of each of the `databases` below its
    ///   name. With [MarkedWrites], it only looks for their values, and `tls` says how to connect
    public static void main(String... arguments)
            throws InterruptedException, GeneralSecurityException, IOException {
        new ServiceProbe(DriverArguments.of(arguments)).probeService();
        var finished = HttpServer.create(new InetSocketAddress(COMPLETION_PORT), 0);
        finished.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
                    exchange.close();
                });
        finished.start();
    }

    private void probeService() throws InterruptedException {
        var paths =
                Stream.concat(
                                settings.spaceSeparatedValues("health").stream(),
                                HEALTH_PATHS.stream())
                        .distinct()
                        .toList();
        awaitHosts(paths);
        Thread.sleep(SETTLE_TIME);
        awaitRecovery(paths);
        if (settings.optionalText("writes").isPresent()) {
            printStoredMarks();
            return;
        }
        var tables = new LinkedHashSet<String>();
        for (var database : settings.spaceSeparatedValues("databases")) {
            for (var column : columnsOf(database)) {
                print(column);
                tables.add(column.table().name());
            }
        }
        printPages(paths, tables);
    }

    private List<ProbeFinding.Column> columnsOf(String database) {
        try {
            return SchemaProbe.listColumns(settings.section("database." + database));
        } catch (RequestException e) {
            print(new Failure(database, e.getMessage()));
            return List.of();
        }
    }

    private void printStoredMarks() throws InterruptedException {
        var writes = new MarkedWrites(settings);
        writes.sendTo(servers.getFirst());
        for (var database : settings.spaceSeparatedValues("databases")) {
            writes.findIn(settings.section("database." + database), columnsOf(database))
                    .forEach(ServiceProbe::print);
        }
    }

    /// A proxy may serve its own pages long before the service behind it has started.
    private void awaitRecovery(List<String> paths) throws InterruptedException {
        for (var server : servers) {
            var error = server.findError(paths);
            while (error.isPresent() && System.nanoTime() < startDeadline) {
                Thread.sleep(ERROR_POLL_INTERVAL);
                error = server.findError(paths);
            }
            error.ifPresent(ServiceProbe::print);
        }
    }

    private void printPages(List<String> paths, Set<String> tables) throws InterruptedException {
        var plainHosts = new HashSet<String>();
        for (var server : servers) {
            var host = server.server().host();
            if (server.server().usesTls() && plainHosts.contains(host)) {
                continue; // It serves the same application without TLS.
            }
            if (server.isUp(paths)) {
                if (server.findHealthyPages(paths, ServiceProbe::print)) {
                    plainHosts.add(host);
                } else {
                    print(new Failure(host, server.lastFailure()));
                }
                if (!printOpenApiDocuments(server)) {
                    printCollectionRoutes(server, tables);
                }
            } else {
                print(new Failure(host, server.lastFailure()));
            }
        }
    }

    /// Waits until each host answers on one of its ports. Those after the first are alternatives,
    /// which may never answer.
    private void awaitHosts(List<String> paths) throws InterruptedException {
        var waiting =
                servers.stream()
                        .map(it -> it.server().host())
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        long end = startDeadline;
        for (; System.nanoTime() < end; Thread.sleep(POLL_INTERVAL)) {
            for (var server : servers) {
                var host = server.server().host();
                if (waiting.contains(host) && server.isUp(paths)) {
                    waiting.remove(host);
                    if (waiting.isEmpty()) {
                        return;
                    }
                    if (host.equals(servers.getFirst().server().host())) {
                        end = Math.min(end, System.nanoTime() + OTHER_HOSTS_TIMEOUT.toNanos());
                    }
                }
            }
        }
    }

    /// @return whether there is one
    private static boolean printOpenApiDocuments(HttpProbe server) throws InterruptedException {
        boolean isFound = false;
        for (var path : OPENAPI_PATHS) {
            var page =
                    server.fetchPage(Purpose.DOCUMENT, path)
                            .filter(it ->
                                    !it.body().stripLeading().startsWith("<")
                                            && it.body().contains("paths"));
            page.ifPresent(ServiceProbe::print);
            isFound |= page.isPresent();
        }
        return isFound;
    }

    /// Looks for routes that are named like a table and return JSON.
    private static void printCollectionRoutes(HttpProbe server, Set<String> tables)
            throws InterruptedException {
        var nouns =
                tables.stream()
                        .limit(MAX_TABLES)
                        .map(it -> it.toLowerCase(Locale.ROOT))
                        // Django begins the name of a table with that of its application.
                        .flatMap(it -> Stream.concat(Stream.of(it), Stream.of(it.split("_", 2))))
                        .map(it -> it.endsWith("s") ? it : it + "s")
                        .filter(it -> it.matches("\\w+"))
                        .distinct()
                        .toList();
        for (var noun : nouns) {
            for (var prefix : API_PREFIXES) {
                server.fetchPage(Purpose.COLLECTION, prefix + noun)
                        .filter(it ->
                                Stream.of("[", "{").anyMatch(it.body().stripLeading()::startsWith))
                        .ifPresent(ServiceProbe::print);
            }
        }
    }

    private static void print(ProbeFinding finding) {
        System.out.println(finding.toLine());
    }
}
