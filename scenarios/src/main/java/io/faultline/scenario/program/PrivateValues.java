package io.faultline.scenario.program;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.format.Literal;
import io.faultline.toolchain.CacheEntry;
import io.faultline.toolchain.FileHashes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Keeps values such as passwords out of scenarios, and so out of results. A scenario has
/// `private:DIGEST:NAME` in place of each, and the user's cache has the values.
public final class PrivateValues {

    private static final String PREFIX = "private:";
    private static final int DIGEST_LENGTH = 12;
    private static final int NAME_OFFSET = PREFIX.length() + DIGEST_LENGTH + 1;
    private static final String CACHE_KIND = "private-values";
    private static final String FILE_NAME = "values";
    private static final int MAX_CACHE_ENTRIES = 100;

    /// What this JVM has stored or read, by reference; never iterated.
    private static final Map<String, String> KNOWN = new ConcurrentHashMap<>();

    private PrivateValues() {}

    /// Stores values under one digest of all of them, so that none can be guessed alone.
    ///
    /// @return their references, by the same names
    public static Map<String, String> store(SortedMap<String, String> values) {
        var digest =
                FileHashes.sha256(
                                values.entrySet().stream()
                                        .map(Object::toString)
                                        .collect(Collectors.joining("\0")))
                        .substring(0, DIGEST_LENGTH);
        var references = new TreeMap<>(values);
        references.replaceAll((name, _) -> PREFIX + digest + ":" + name);
        var stored = new Properties();
        references.forEach((name, reference) -> stored.put(reference, values.get(name)));
        if (!values.isEmpty()) {
            write(digest, stored);
        }
        remember(stored);
        return references;
    }

    private static void write(String digest, Properties values) {
        try {
            CacheEntry.of(CACHE_KIND, digest)
                    .get(directory -> {
                        CacheEntry.deleteAllButNewest(CACHE_KIND, MAX_CACHE_ENTRIES);
                        if (directory
                                .getFileSystem()
                                .supportedFileAttributeViews()
                                .contains("posix")) {
                            Files.setPosixFilePermissions(
                                    directory, PosixFilePermissions.fromString("rwx------"));
                        }
                        try (var out = Files.newOutputStream(directory.resolve(FILE_NAME))) {
                            values.store(out, null);
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remember(Properties values) {
        values.stringPropertyNames().forEach(it -> KNOWN.put(it, values.getProperty(it)));
    }

    public static boolean isReference(String text) {
        return text.startsWith(PREFIX)
                && text.startsWith(":", NAME_OFFSET - 1)
                && digestOf(text).chars().allMatch(HexFormat::isHexDigit);
    }

    private static String digestOf(String reference) {
        return reference.substring(PREFIX.length(), NAME_OFFSET - 1);
    }

    public static String nameOf(String reference) {
        return reference.substring(NAME_OFFSET);
    }

    /// Whether a text is a reference whose value the cache lacks.
    public static boolean isMissing(String text) {
        return isReference(text) && find(text).isEmpty();
    }

    private static Optional<String> find(String reference) {
        if (!KNOWN.containsKey(reference)) {
            var entry = CacheEntry.of(CACHE_KIND, digestOf(reference));
            if (!entry.isIntact()) {
                return Optional.empty();
            }
            try (var in = Files.newInputStream(entry.directory().resolve(FILE_NAME))) {
                var stored = new Properties();
                stored.load(in);
                remember(stored);
            } catch (IOException _) {
                return Optional.empty(); // It has just been evicted.
            }
        }
        return Optional.ofNullable(KNOWN.get(reference));
    }

    /// The settings with each value that the cache has.
    public static ProgramSettings reveal(ProgramSettings settings) {
        if (referencesIn(settings).findAny().isEmpty()) {
            return settings;
        }
        var environment = new LinkedHashMap<>(settings.environment());
        environment.replaceAll((_, it) -> reveal(it));
        return RecordCopier.in(
                settings,
                "environment",
                environment,
                "command",
                settings.command().map(PrivateValues::revealAll),
                "entrypoint",
                settings.entrypoint().map(PrivateValues::revealAll),
                "healthcheck",
                settings.healthcheck()
                        .map(it -> RecordCopier.in(it, "test", revealAll(it.test()))));
    }

    private static List<Literal> revealAll(List<Literal> words) {
        return words.stream().map(PrivateValues::reveal).toList();
    }

    private static Literal reveal(Literal word) {
        return isReference(word.text()) ? find(word.text()).map(Literal::new).orElse(word) : word;
    }

    /// Why a program cannot run, if the value of a reference is missing.
    public static Optional<String> describeMissing(ProgramSettings settings) {
        return referencesIn(settings)
                .filter(PrivateValues::isMissing)
                .findFirst()
                .map(it ->
                        "%s comes from an env file, so results do not contain it; run this in the project with its Compose and env files, or give the value with --set"
                                .formatted(nameOf(it)));
    }

    private static Stream<String> referencesIn(ProgramSettings settings) {
        return Stream.concat(
                        settings.environment().values().stream(),
                        Stream.of(
                                        settings.command(),
                                        settings.entrypoint(),
                                        settings.healthcheck().map(HealthCheckSettings::test))
                                .flatMap(it -> it.orElse(List.of()).stream()))
                .map(Literal::text)
                .filter(PrivateValues::isReference);
    }
}
