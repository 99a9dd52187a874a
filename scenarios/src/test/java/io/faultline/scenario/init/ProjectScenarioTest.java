package io.faultline.scenario.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.scenario.program.ProjectModule;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/// What `init` reads from a compiled project.
class ProjectScenarioTest {

    private static final String BOOT = "spring-boot-3.5.6 spring-webmvc-6.2.11";

    /// The annotations are declared here, so that the tests need neither framework.
    private static final Map<String, String> SOURCES =
            Map.of(
                    "Orders",
                    """
                    package org.springframework.web.bind.annotation;
                    @Retention(RetentionPolicy.RUNTIME) @interface RequestMapping { String[] value(); }
                    @Retention(RetentionPolicy.RUNTIME) @interface PostMapping { String[] path() default {}; }
                    @Retention(RetentionPolicy.RUNTIME) @interface GetMapping { String[] value() default {}; }
                    @Retention(RetentionPolicy.RUNTIME) @interface RequestHeader { String value(); }
                    @Retention(RetentionPolicy.RUNTIME) @interface RequestBody {}
                    @RequestMapping("/orders") class Orders {
                        record Order(String item, int count) {}
                        @PostMapping void add(@RequestHeader("Idempotency-Key") String key, @RequestBody Order order) {}
                        @GetMapping("/{id}") List<Order> one() { return null; }
                        @GetMapping List<String> all() { return null; }
                    }
                    """,
                    "Notes",
                    """
                    package jakarta.ws.rs;
                    @Retention(RetentionPolicy.RUNTIME) @interface Path { String value(); }
                    @Retention(RetentionPolicy.RUNTIME) @interface GET {}
                    @Retention(RetentionPolicy.RUNTIME) @interface POST {}
                    @Path("notes") class Notes {
                        static class Note { Long id; String title; }
                        @POST void add(Note note) {}
                        @GET Note[] all() { return null; }
                    }
                    """);

    @TempDir private static Path classes;
    @TempDir private Path resources;

    @BeforeAll
    static void compile() throws IOException {
        var arguments =
                new ArrayList<>(List.of("-proc:none", "-cp", "" + classes, "-d", "" + classes));
        for (var source : SOURCES.entrySet()) {
            var text =
                    source.getValue()
                            .replaceFirst(
                                    ";", "; import java.lang.annotation.*; import java.util.*;");
            arguments.add(
                    Files.writeString(classes.resolve(source.getKey() + ".java"), text).toString());
        }
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, arguments.toArray(String[]::new))).isZero();
    }

    private ProjectScenario scenario(String controllers, String jars, String file, String config)
            throws IOException {
        Files.writeString(resources.resolve(file), config);
        var outputs =
                controllers.isEmpty()
                        ? List.of(resources)
                        : List.of(classes.resolve(controllers), resources);
        var dependencies = Stream.of(jars.split(" ")).map(jar -> Path.of(jar + ".jar")).toList();
        return new ProjectScenario(
                new ProjectModule(Path.of("/My Shop"), outputs, dependencies, List.of("a.Main")),
                Path.of(""));
    }

    @Test
    void aSpringServiceGetsItsBackingServicesAndAClientThatRetries() throws IOException {
        var scenario =
                scenario(
                        "org",
                        BOOT
                                + " spring-jdbc-6 postgresql-42.7.7 lettuce-core-6"
                                + " spring-data-redis-3 kafka-clients-3 spring-kafka-3",
                        "application.yml",
                        """
                        server: { port: "${PORT:${fallback:9000}}", servlet.contextPath: /api/ }
                        spring:
                          datasource:
                            url: jdbc:postgresql://${DB_HOST:localhost}:15432/shop?sslmode=require&currentSchema=s
                            username: shop
                            password: ${DB_PASSWORD}
                        ---
                        spring.config.activate.on-profile: production
                        server.port: 80
                        """);
        assertThat(scenario.gaps()).isEmpty();
        assertThat(scenario.text().replace("\"", ""))
                .contains(
                        "my-shop:",
                        "project: .",
                        "replicas: 2",
                        "SPRING_DATASOURCE_URL: jdbc:postgresql://db:5432/shop?currentSchema=s",
                        "SPRING_DATASOURCE_PASSWORD: postgres",
                        "SPRING_DATA_REDIS_HOST: cache",
                        "SPRING_KAFKA_BOOTSTRAP_SERVERS: events:9092",
                        "service: postgres",
                        "service: redis",
                        "service: kafka",
                        "\nclients:",
                        "port: 9000",
                        "retries: 2",
                        "post: /api/orders",
                        "Idempotency-Key: $id",
                        "item: test",
                        "count: 1",
                        "exactly-once")
                .doesNotContain("USERNAME", "ids:");
    }

    @Test
    void aWriteWithoutAnIdempotencyKeyIsNotRetried() throws IOException {
        var scenario =
                scenario("jakarta", "other-1", "application.properties", "quarkus.http.port=0");
        assertThat(scenario.text().replace("\"", ""))
                .contains(
                        "QUARKUS_HTTP_PORT: 8080",
                        "retries: 0",
                        "post: /notes",
                        "{ title: $id }",
                        "ids: $[*].title")
                .doesNotContain("replicas");
    }

    @Test
    void whatCannotBeFoundIsListedAndTheClientIsAComment() throws IOException {
        var scenario =
                scenario(
                        "",
                        BOOT + " jedis-5.2.0 amqp-client-5.25.0",
                        "application.properties",
                        "token=${API_TOKEN}");
        assertThat(scenario.gaps())
                .satisfiesExactly(
                        gap -> assertThat(gap).contains("connect to cache:6379"),
                        gap -> assertThat(gap).contains("RabbitMQ"),
                        gap -> assertThat(gap).contains("set API_TOKEN"),
                        gap -> assertThat(gap).contains("no Spring or JAX-RS routes"),
                        gap -> assertThat(gap).contains("no data is checked"));
        assertThat(scenario.text()).contains("\n# clients:").doesNotContain("\nclients:");
    }

    @Test
    void anInvalidConfigurationIsNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> scenario("", BOOT, "application.yml", "server: [1"))
                .withMessageContainingAll("application.yml is invalid", "line 1");
    }
}
