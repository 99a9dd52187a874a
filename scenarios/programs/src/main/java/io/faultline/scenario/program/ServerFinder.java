package io.faultline.scenario.program;

import io.faultline.scenario.cache.UserCache;
import io.faultline.scenario.format.Literal;
import io.faultline.scenario.service.NativeServer;
import io.faultline.scenario.service.ServerInstallation;
import io.faultline.scenario.service.ServerSettings;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.BuildEnvironment;
import io.faultline.toolchain.CondaEnvironments;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the executable of a native server: at the scenario's path, else among the installed
/// programs, else in a conda environment in the cache, which it creates if necessary.
public final class ServerFinder {
    private static final List<String> SYSTEM_DIRECTORIES = List.of("/usr/local/sbin", "/usr/sbin");
    private static final Pattern VERSION_PATTERN = Pattern.compile("\\d+(\\.\\d+)+");

    private final BuildEnvironment environment;
    private final CondaEnvironments conda;

    ServerFinder(Consumer<String> progress) {
        this(BuildEnvironment.current(), UserCache.cacheDirectory().resolve("conda"), progress);
    }

    /// @param cache the directory of the conda environments
    ServerFinder(BuildEnvironment environment, Path cache, Consumer<String> progress) {
        this.environment = environment;
        conda = new CondaEnvironments(environment, cache, progress);
    }

    /// Describes what a service would run by default, without installing anything.
    public static String describeDefaultServer(NativeServer.Origin origin) {
        var finder = new ServerFinder(_ -> {});
        return finder.installedServers(origin)
                .findFirst()
                .or(() ->
                        origin.condaPackage()
                                .flatMap(it ->
                                        finder.conda.findExisting(
                                                ServiceKind.condaSpecification(it)))
                                .flatMap(home -> finder.findInHome(origin, home).findFirst()))
                .map(it -> it + ", " + it.executable())
                .orElseGet(() ->
                        origin.condaPackage().isPresent()
                                        && finder.conda.findCondaTool().isPresent()
                                ? "will be installed from conda-forge on first use"
                                : "not installed; " + installationAdvice(origin));
    }

    /// The value of `server.version` that names what a service runs on this machine by default;
    /// empty if it has no server here.
    public static Optional<String> defaultVersion(ServiceKind kind) {
        if (kind.nativeServer().isEmpty()) {
            return Optional.of(kind.javaRelease(ServerSettings.DEFAULT));
        }
        var origin = kind.nativeServer().get().installationSource();
        var installed = new ServerFinder(_ -> {}).installedServers(origin).findFirst();
        if (installed.isEmpty()) {
            return origin.condaPackage().map(ServiceKind::defaultVersionOf);
        }
        // The version of a Valkey that stands in for Redis is no version of Redis.
        return installed
                .filter(it -> it.product().equals(origin.preferredProduct()))
                .map(it ->
                        Stream.of(it.version().split("\\."))
                                .limit(kind == ServiceKind.POSTGRES ? 1 : 2)
                                .collect(Collectors.joining(".")));
    }

    /// @throws IllegalArgumentException if no matching server is installed or can be installed
    ServerInstallation find(NativeServer.Origin origin, ServerSettings settings) {
        var version = settings.version().map(Literal::text);
        Predicate<ServerInstallation> fits = it -> version.map(it::matchesVersion).orElse(true);
        if (settings.path().isPresent()) {
            var found = findAtPath(origin, Path.of(settings.path().get()));
            if (!fits.test(found)) {
                throw new IllegalArgumentException(
                        "%s is %s, not version %s; change 'path' or 'version'"
                                .formatted(found.executable(), found, version.orElseThrow()));
            }
            return found;
        }
        return installedServers(origin)
                .filter(fits)
                .findFirst()
                .or(() ->
                        origin.condaPackage()
                                .map(name ->
                                        version.map(it -> name + "=" + it)
                                                .orElse(ServiceKind.condaSpecification(name)))
                                .flatMap(it ->
                                        conda.get(
                                                it,
                                                "choose another server.version, or set"
                                                        + " server.path"))
                                .flatMap(home -> findInHome(origin, home).findFirst()))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "%s%s is not installed; %s"
                                        .formatted(
                                                origin.preferredProduct(),
                                                version.map(it -> " " + it).orElse(""),
                                                installationAdvice(origin))));
    }

    private static String installationAdvice(NativeServer.Origin origin) {
        return Stream.of(
                        origin.debianPackage().map(name -> "install it (apt install " + name + ")"),
                        origin.condaPackage()
                                .map(_ -> "put micromamba, mamba or conda on the PATH"),
                        Optional.of("set server.path"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", or "));
    }

    private ServerInstallation findAtPath(NativeServer.Origin origin, Path path) {
        return (Files.isDirectory(path)
                        ? findInHome(origin, path).findFirst()
                        : probeInstallation(origin, path))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "%s is not an installation of %s; 'path' must name its executable %s, or the directory above it"
                                        .formatted(
                                                path,
                                                origin.preferredProduct(),
                                                origin.serverNamesByExecutable()
                                                        .getFirst()
                                                        .getKey())));
    }

    /// The installed servers: those on the `PATH` first, then the others, newest version first.
    private Stream<ServerInstallation> installedServers(NativeServer.Origin origin) {
        var path =
                Stream.concat(
                                environment.get("PATH").stream()
                                        .flatMap(it -> Stream.of(it.split(File.pathSeparator))),
                                SYSTEM_DIRECTORIES.stream())
                        .map(Path::of)
                        .toList();
        var versioned =
                origin.versionedDirectories().stream()
                        .flatMap(it -> Stream.ofNullable(new File(it).listFiles()))
                        .flatMap(Stream::of)
                        .sorted(
                                Comparator.comparingInt(
                                                (File it) -> it.getName().contains(".") ? 0 : 1)
                                        .thenComparing(File::getName)
                                        .reversed());
        return Stream.concat(
                findInDirectories(origin, path),
                versioned.flatMap(home -> findInHome(origin, home.toPath())));
    }

    private Stream<ServerInstallation> findInHome(NativeServer.Origin origin, Path home) {
        return findInDirectories(origin, List.of(home.resolve("bin"), home.resolve("sbin"), home));
    }

    private Stream<ServerInstallation> findInDirectories(
            NativeServer.Origin origin, List<Path> directories) {
        return origin.serverNamesByExecutable().stream()
                .flatMap(product ->
                        directories.stream()
                                .flatMap(it ->
                                        probeInstallation(origin, it.resolve(product.getKey()))
                                                .stream()));
    }

    /// Empty if the file does not run, or prints no version.
    private Optional<ServerInstallation> probeInstallation(NativeServer.Origin origin, Path file) {
        if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
            return Optional.empty();
        }
        try {
            // Debian's redis-server is a link to a program that acts by the name it is called.
            var real = file.toRealPath();
            var named = real.resolveSibling(file.getFileName());
            var executable = Files.exists(named) && Files.isSameFile(named, real) ? named : real;
            var process =
                    environment
                            .processBuilder(
                                    List.of(executable.toString(), "--version"),
                                    executable.getParent())
                            .start();
            process.getOutputStream().close();
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                            .replace(executable.toString(), "");
            var product =
                    origin.serverNamesByExecutable().stream()
                            .map(Map.Entry::getValue)
                            .filter(output::contains)
                            .findFirst()
                            .orElse(origin.preferredProduct());
            return VERSION_PATTERN
                    .matcher(output)
                    .results()
                    .findFirst()
                    .filter(_ -> process.onExit().join().exitValue() == 0)
                    .map(it -> new ServerInstallation(executable, product, it.group()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
