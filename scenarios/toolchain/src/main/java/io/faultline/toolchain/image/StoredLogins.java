package io.faultline.toolchain.image;

import io.faultline.toolchain.BuildEnvironment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds what `docker login` or `podman login` has stored. A damaged file or a failing helper is
/// only a note, because a public image needs no login.
record StoredLogins(BuildEnvironment environment, Consumer<String> progress) {

    private static final String DOCKER_HUB_KEY = "https://index.docker.io/v1/";

    /// A helper may ask the user to unlock a key ring.
    private static final Duration CREDENTIAL_HELPER_TIMEOUT = Duration.ofMinutes(2);

    Optional<Login> find(ImageReference image) {
        return credentialFiles()
                .filter(Files::isRegularFile)
                .flatMap(file -> find(image, file).stream())
                .findFirst();
    }

    private Stream<Path> credentialFiles() {
        var home = environment.homeDirectories().findFirst();
        return Stream.of(
                        pathFromVariable("REGISTRY_AUTH_FILE"),
                        pathFromVariable("DOCKER_CONFIG")
                                .or(() -> home.map(it -> it.resolve(".docker")))
                                .map(it -> it.resolve("config.json")),
                        pathFromVariable("XDG_RUNTIME_DIR")
                                .map(it -> it.resolve("containers/auth.json")),
                        pathFromVariable("XDG_CONFIG_HOME")
                                .or(() -> home.map(it -> it.resolve(".config")))
                                .map(it -> it.resolve("containers/auth.json")))
                .flatMap(Optional::stream);
    }

    private Optional<Path> pathFromVariable(String variable) {
        return environment.get(variable).map(Path::of);
    }

    private Optional<Login> find(ImageReference image, Path file) {
        try {
            var json = JsonValue.parse(Files.readAllBytes(file), "the file");
            var helper =
                    mostSpecificEntry(json.get("credHelpers"), image)
                            .orElse(json.get("credsStore"))
                            .text();
            return Optional.of(helper)
                    .filter(it -> !it.isEmpty())
                    .flatMap(it -> queryHelper("docker-credential-" + it, image))
                    .or(() ->
                            mostSpecificEntry(json.get("auths"), image)
                                    .flatMap(StoredLogins::parseLogin));
        } catch (IOException | IllegalArgumentException _) {
            progress.accept(
                    "note: the logins in %s are ignored, because it is unreadable or damaged"
                            .formatted(file));
            return Optional.empty();
        }
    }

    /// The most specific entry: Podman's keys can name a part of a registry.
    private static Optional<JsonValue> mostSpecificEntry(JsonValue entries, ImageReference image) {
        var name = image.registry() + "/" + image.repository() + "/";
        return entries.memberNames().stream()
                .filter(key -> name.startsWith(registryScopeOfKey(key) + "/"))
                .max(Comparator.comparingInt(key -> registryScopeOfKey(key).length()))
                .map(entries::get);
    }

    /// The path of a key that is a URL, such as `/v1/`, has no meaning.
    private static String registryScopeOfKey(String key) {
        int scheme = key.indexOf("://");
        var parts = key.substring(scheme < 0 ? 0 : scheme + "://".length()).split("/", 2);
        var registry = ImageReference.canonicalRegistry(parts[0]);
        return scheme >= 0 || parts.length == 1 || parts[1].isEmpty()
                ? registry
                : registry + "/" + parts[1];
    }

    private static Optional<Login> parseLogin(JsonValue entry) {
        if (!entry.get("identitytoken").text().isEmpty()) {
            return Optional.of(
                    new Login(Login.REFRESH_TOKEN_USER, entry.get("identitytoken").text()));
        }
        var pair =
                new String(
                                Base64.getMimeDecoder().decode(entry.get("auth").text()),
                                StandardCharsets.UTF_8)
                        .split(":", 2);
        return Optional.of(
                        pair.length == 2
                                ? new Login(pair[0], pair[1])
                                : new Login(
                                        entry.get("username").text(), entry.get("password").text()))
                .filter(it -> !it.secret().isEmpty());
    }

    /// A helper's output is never shown, because it may hold the secret.
    private Optional<Login> queryHelper(String helper, ImageReference image) {
        var program = environment.findCommand(helper);
        if (program.isEmpty()) {
            progress.accept("note: the credential helper %s is not on the PATH".formatted(helper));
            return Optional.empty();
        }
        var server =
                image.registry().equals(ImageReference.DOCKER_HUB)
                        ? DOCKER_HUB_KEY
                        : image.registry();
        try (var tool = ToolProcess.start(environment, program.get(), server, "get")) {
            var result = tool.awaitResult(CREDENTIAL_HELPER_TIMEOUT);
            if (result.succeeded()) {
                var json = JsonValue.parse(result.output(), "the answer");
                return Optional.of(
                                new Login(json.get("Username").text(), json.get("Secret").text()))
                        .filter(it -> !it.secret().isEmpty());
            }
            // The helpers' protocol defines this text.
            if (new String(result.output(), StandardCharsets.UTF_8)
                    .contains("credentials not found")) {
                return Optional.empty();
            }
        } catch (IOException | ImageException _) {
            // The note below covers these too.
        }
        progress.accept(
                "note: the credential helper %s has failed for %s"
                        .formatted(helper, image.registry()));
        return Optional.empty();
    }
}
