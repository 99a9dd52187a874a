package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.report.json.JsonObject;
import io.faultline.toolchain.BuildEnvironment;
import io.faultline.toolchain.Directories;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/// Logins to a registry on loopback.
class RegistryLoginTest {

    private static final String PASSWORD = "pass:word-of-the-test";
    private static final String BASIC = TestRegistry.basic("ann", PASSWORD);
    private static final String AUTH = BASIC.substring("Basic ".length());
    private static final String CONFIG = "home/.docker/config.json";

    private final TestImage image = new TestImage().layer(new TestLayer().file("a", "1"));
    @AutoClose private TestRegistry registry;
    private StoreFixture fixture;
    private String name;

    @BeforeEach
    void pushImage(@TempDir Path directory) throws IOException {
        fixture = new StoreFixture(directory);
        registry = new TestRegistry();
        name = registry.push("team/app", "1", image);
    }

    @AfterEach
    void noCredentialIsShownOrStored() throws IOException {
        var written = new ArrayList<>(fixture.progress);
        for (var file :
                Stream.concat(
                                fixture.cachedFiles().stream(),
                                Directories.files(fixture.project).stream())
                        .toList()) {
            written.add(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        assertThat(String.join("\n", written)).doesNotContain(PASSWORD, AUTH, TestRegistry.TOKEN);
    }

    /// Single quotes stand for double quotes.
    private void write(String file, String json) throws IOException {
        fixture.write(
                file,
                json.replace('\'', '"')
                        .replace("HOST", registry.address())
                        .replace("AUTH", AUTH)
                        .replace("PASSWORD", PASSWORD));
    }

    private void assertPulls() {
        assertThat(fixture.resolve(name).id()).isEqualTo(image.id());
    }

    private void assertRefused(String message) {
        assertThatThrownBy(() -> fixture.resolve(name))
                .isInstanceOf(ImageException.class)
                .hasMessageContaining(message)
                .hasMessageNotContainingAny(PASSWORD, AUTH, TestRegistry.TOKEN)
                .hasNoCause();
    }

    @Test
    void aPublicImageNeedsOneAnonymousToken() {
        registry.requireToken("");

        assertPulls();
        assertThat(registry.requests())
                .extracting(TestRegistry.Request::path)
                .containsOnlyOnce(
                        "/token?scope=repository%3Ateam%2Fapp%3Apull&service=test%2C+registry");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    home/.docker/config.json          | {'auths': {'HOST': {'auth': 'AUTH'}}}
                    home/.docker/config.json          | {'auths': {'https://HOST/v1/': {'username': 'ann', 'password': 'PASSWORD'}}}
                    home/.config/containers/auth.json | {'auths': {'HOST': {'auth': 'YTpi'}, 'HOST/team': {'auth': 'AUTH'}, 'HOST/team/ap': {'auth': 'YTpi'}}}
                    run/containers/auth.json          | {'auths': {'HOST': {'auth': 'AUTH'}}}
                    """)
    void aStoredLoginGetsTheToken(String file, String json) throws IOException {
        fixture.environment.put("XDG_RUNTIME_DIR", fixture.root.resolve("run").toString());
        write(file, json);
        registry.requireToken(BASIC);

        assertPulls();
    }

    @ParameterizedTest
    @CsvSource({"DOCKER_CONFIG, other", "REGISTRY_AUTH_FILE, other/config.json"})
    void anEnvironmentVariableSelectsTheCredentialsFile(String variable, String path)
            throws IOException {
        fixture.environment.put(variable, fixture.root.resolve(path).toString());
        write("other/config.json", "\uFEFF{'auths':\r\n{'HOST': {'auth': 'AUTH'}}}");
        registry.requireBasicLogin("ann", PASSWORD);

        assertPulls();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'credsStore': 'test', 'auths': {'HOST': {}}}",
                "{'credsStore': 'other', 'credHelpers': {'HOST': 'test'}}"
            })
    void aCredentialHelperIsAskedForTheRegistry(String json) throws IOException {
        write(CONFIG, json);
        fixture.install(
                "docker-credential-test",
                "read -r host; [ \"$1 $host\" = 'get %s' ] && echo '{\"Username\": \"ann\", \"Secret\": \"%s\"}'"
                        .formatted(registry.address(), PASSWORD));
        registry.requireBasicLogin("ann", PASSWORD);

        assertPulls();
    }

    @Test
    void theLoginForDockerHubIsUnderItsOldUrl() throws IOException {
        write(CONFIG, "{'auths': {'https://index.docker.io/v1/': {'auth': 'AUTH'}}}");
        var logins =
                new StoredLogins(new BuildEnvironment(fixture.environment), fixture.progress::add);

        assertThat(logins.find(ImageReference.parse("postgres")))
                .contains(new Login("ann", PASSWORD));
        assertThat(logins.find(ImageReference.parse("docker.io.example/postgres"))).isEmpty();
    }

    @Test
    void anIdentityTokenIsExchangedForAnAccessToken() throws IOException {
        write(CONFIG, "{'auths': {'HOST': {'identitytoken': 'PASSWORD'}}}");
        registry.intercept(it ->
                URLDecoder.decode(
                                        new String(
                                                it.getRequestBody().readAllBytes(),
                                                StandardCharsets.UTF_8),
                                        StandardCharsets.UTF_8)
                                .endsWith("grant_type=refresh_token&refresh_token=" + PASSWORD)
                        && TestRegistry.send(
                                it,
                                200,
                                TestImage.bytes(
                                        new JsonObject()
                                                .with("access_token", TestRegistry.TOKEN))));
        registry.requireToken("none is accepted");

        assertPulls();
    }

    @Test
    void anExpiredTokenIsRenewed() {
        var hasExpired = new AtomicBoolean();
        registry.intercept(it ->
                it.getRequestURI().getPath().contains("blobs")
                        && !hasExpired.getAndSet(true)
                        && TestRegistry.challenge(
                                it, "Bearer realm=\"/token\",error=invalid_token"));
        registry.requireToken("");

        assertPulls();
        assertThat(registry.requests()).filteredOn(it -> it.path().startsWith("/token")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'auths': {'HOST': {'auth': AUTH}}} | config.json are ignored
                    {'credsStore': 'missing'}           | docker-credential-missing is not on the PATH
                    {'credsStore': 'failing'}           | docker-credential-failing has failed
                    """)
    void aBrokenLoginIsANoteAndDoesNotStopAPublicImage(String json, String note)
            throws IOException {
        write(CONFIG, json);
        fixture.install(
                "docker-credential-failing", "echo %s; echo %1$s >&2; exit 1".formatted(PASSWORD));
        registry.requireToken("");

        assertPulls();
        assertThat(fixture.progress).anyMatch(it -> it.startsWith("note: ") && it.contains(note));
    }

    @Test
    void aMissingOrWrongLoginSaysHowToLogIn() throws IOException {
        registry.requireBasicLogin("ann", "another");

        assertRefused("denies access without a login");
        write(CONFIG, "{'auths': {'HOST': {'auth': 'AUTH'}}}");
        assertRefused(
                "with your stored login, or has no such image; check the name, build the image, or"
                        + " run 'docker login "
                        + registry.address()
                        + "'");
    }

    @Test
    void aTokenThatIsNoValidHeaderIsNotShown() {
        registry.intercept(it ->
                it.getRequestURI().getPath().equals("/token")
                        && TestRegistry.send(
                                it,
                                200,
                                TestImage.bytes(
                                        new JsonObject()
                                                .with("token", TestRegistry.TOKEN + "\nx"))));
        registry.requireToken("");

        assertRefused("without a valid token");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTargetOfARedirectGetsNoCredentialEvenIfItAsks(boolean asks) throws IOException {
        write(CONFIG, "{'auths': {'HOST': {'auth': 'AUTH'}}}");
        registry.requireBasicLogin("ann", PASSWORD);
        try (var storage = new TestRegistry()) {
            storage.push("team/app", "1", image);
            registry.intercept(it -> {
                it.getResponseHeaders()
                        .set(
                                "Location",
                                "http://"
                                        + storage.address()
                                        + it.getRequestURI()
                                        + "?signature="
                                        + TestRegistry.TOKEN);
                return it.getRequestURI().getPath().contains("blobs")
                        && TestRegistry.send(it, 307, new byte[0]);
            });
            if (asks) {
                storage.requireToken(BASIC);
                assertRefused("denies access");
            } else {
                assertPulls();
            }

            assertThat(storage.requests())
                    .extracting(TestRegistry.Request::authorization)
                    .containsOnly("");
        }
    }

    @Test
    void aPasswordInTheImageNameIsRedactedFromTheError() {
        name = "ann:" + PASSWORD + "@" + name;

        assertRefused("'…@" + registry.address() + "/team/app:1': it is not a valid name");
    }

    @Test
    void aHeaderMayHoldSeveralChallengesWithQuotedCommas() {
        assertThat(
                        Challenge.parse(
                                "Negotiate, Basic realm=\"a, \\\"b\\\"\",BEARER Realm = \"/t?x=y\""
                                        + " , scope=\"pull,push\",,service=s"))
                .containsExactly(
                        new Challenge("negotiate", Map.of()),
                        new Challenge("basic", Map.of("realm", "a, \"b\"")),
                        new Challenge(
                                "bearer",
                                Map.of("realm", "/t?x=y", "scope", "pull,push", "service", "s")));
    }
}
