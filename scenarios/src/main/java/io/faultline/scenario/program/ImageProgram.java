package io.faultline.scenario.program;

import io.faultline.model.RecordCopier;
import io.faultline.model.runtime.NativeLaunch;
import io.faultline.model.runtime.health.HealthCheck;
import io.faultline.scenario.format.Literal;
import io.faultline.scenario.service.ServerTaps;
import io.faultline.supervisor.Container;
import io.faultline.supervisor.NativeCommand;
import io.faultline.supervisor.file.FileTemplate;
import io.faultline.supervisor.file.PythonBytecode;
import io.faultline.toolchain.image.Image;
import io.faultline.toolchain.image.ImageConfig;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Turns the `image` of a scenario's program into the launch of a container, by Docker's rules for
/// combining the settings with the image's configuration.
public final class ImageProgram {
    private static final String DEFAULT_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// Docker's defaults.
    private static final Duration DEFAULT_INTERVAL_AND_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration DEFAULT_HEALTH_START_INTERVAL = Duration.ofSeconds(5);
    private static final int DEFAULT_HEALTH_RETRIES = 3;

    private final ProgramSettings settings;
    private final Image image;
    private final ImageConfig config;

    /// @param settings the settings of a program that has an `image`
    /// @throws IllegalArgumentException if the image cannot be found or unpacked
    public ImageProgram(ProgramSettings settings) {
        this.settings = settings;
        image = ImageLookup.find(settings.image().orElseThrow());
        config = image.config();
    }

    /// The health check of any program: its own, or else that of its image.
    public static Optional<HealthCheck> healthCheck(ProgramSettings settings) {
        return settings.image().isEmpty()
                ? settings.healthcheck().map(HealthCheckSettings::toHealthCheck)
                : new ImageProgram(settings).healthCheck();
    }

    private Optional<HealthCheck> healthCheck() {
        var test =
                config.healthCheck().stream()
                        .flatMap(it -> it.test().stream())
                        .map(Literal::new)
                        .toList();
        return settings.healthcheck()
                .map(it ->
                        it.test().isEmpty() && it.http().isEmpty()
                                ? RecordCopier.in(it, "test", test)
                                : it)
                .or(() ->
                        config.healthCheck()
                                .map(it ->
                                        new HealthCheckSettings(
                                                test,
                                                Optional.empty(),
                                                it.interval().orElse(DEFAULT_INTERVAL_AND_TIMEOUT),
                                                it.timeout().orElse(DEFAULT_INTERVAL_AND_TIMEOUT),
                                                it.retries().orElse(DEFAULT_HEALTH_RETRIES),
                                                it.startPeriod().orElse(Duration.ZERO),
                                                it.startInterval()
                                                        .orElse(DEFAULT_HEALTH_START_INTERVAL),
                                                Optional.empty())))
                .flatMap(HealthCheckSettings::toContainerHealthCheck);
    }

    public Image image() {
        return image;
    }

    /// The real files and directories that it mounts.
    public Stream<Path> mountedFiles() {
        return volumes().stream()
                .flatMap(it -> it.source().stream())
                .map(Path::of)
                .filter(Files::exists)
                .flatMap(it ->
                        Files.isDirectory(it)
                                ? new ProjectView(it).projectEntries().stream()
                                : Stream.of(it));
    }

    /// Fetches an image, and returns why it cannot be fetched or cannot run here.
    static Optional<String> fetchAndReportFailure(ImageSettings image) {
        try {
            var obstacle =
                    ServerChooser.whyNativeUnsupported().map("an image cannot run here: "::concat);
            if (obstacle.isEmpty()) {
                ImageLookup.find(image);
            }
            return obstacle;
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /// Why the container cannot start; empty if it can. Prepares its first start.
    static Optional<String> validationError(
            ProgramSettings settings, List<String> hosts, Optional<Instant> startDate) {
        try {
            var program = new ImageProgram(settings);
            program.requireExecutable(program.launchFromImage(hosts.getFirst()).first());
            hosts.forEach(it -> program.launchAfterFirstStart(it, startDate));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    private void requireExecutable(NativeCommand command) {
        var root = command.container().orElseThrow().root();
        if (command.executableCandidates().stream()
                .map(it -> it.startsWith("/") ? it : command.directory() + "/" + it)
                .map(root::find)
                .allMatch(Optional::isEmpty)) {
            throw new IllegalArgumentException(
                    "the image %s has no executable '%s'; check command, entrypoint and volumes"
                            .formatted(
                                    settings.image().orElseThrow().name(),
                                    command.arguments().getFirst()));
        }
    }

    /// How a host starts, with the files that its [FirstStart] has left.
    public NativeLaunch launchAfterFirstStart(String host, Optional<Instant> startDate) {
        var fresh = launchFromImage(host);
        boolean hasState = volumes().stream().anyMatch(it -> it.source().isEmpty());
        if (!hasState || !settings.dependencyNames().isEmpty() || !fresh.before().isEmpty()) {
            return fresh;
        }
        var container = fresh.first().container().orElseThrow();
        var root =
                new FirstStart(ImageLookup.withPinnedImages(settings), host, startDate)
                        .rootAfterFirstStart(fresh, settings.image().orElseThrow().name());
        var command =
                fresh.first().in(new Container(root, container.credentials(), container.hasInit()));
        return RecordCopier.in(fresh, "first", command, "again", command);
    }

    /// How a host starts from the image alone.
    public NativeLaunch launchFromImage(String host) {
        var layout = new ContainerLayout(image);
        var user =
                ContainerUser.of(
                        settings.user().map(Literal::text).orElse(config.user()), layout.root());
        var directory = settings.workingDir().orElse(config.workingDirectory());
        layout.mount(volumes(), user);
        layout.addProgramFiles(settings.files(), directory, user);
        var container =
                new Container(layout.root(), user.credentials(), settings.init().orElse(false));
        Function<Optional<List<Literal>>, NativeCommand> command =
                words ->
                        new NativeCommand(arguments(words), environment(host, user), List.of())
                                .in(layout.root().resolve(directory))
                                .in(container);
        var main = command.apply(settings.command());
        return new NativeLaunch(
                main,
                main,
                settings.stopSignal()
                        .map(Literal::text)
                        .or(config::stopSignal)
                        .map(StopSignal::parseNumber)
                        .orElse(NativeLaunch.SIGTERM),
                FileTemplate.EMPTY,
                Map.of(),
                ServerTaps.forExposedPorts(config.exposedPorts()),
                settings.before().orElse(List.of()).stream()
                        .map(InitStep::command)
                        .map(command)
                        .toList(),
                PythonBytecode.Compiler.NONE);
    }

    /// A mount in the scenario replaces a volume of the image.
    private List<Volume> volumes() {
        var given = settings.volumes().orElse(List.of()).stream().map(Volume::parse).toList();
        var own =
                config.volumes().stream()
                        .map(it ->
                                new Volume(
                                        Optional.empty(),
                                        Path.of("/", it).normalize().toString(),
                                        false))
                        .filter(it -> !"/".equals(it.target()));
        return Stream.concat(own, given.stream()).toList();
    }

    /// The entry point with its arguments.
    public List<String> arguments(Optional<List<Literal>> command) {
        var entrypoint = settings.entrypoint().map(ImageProgram::texts);
        var rest =
                command.map(ImageProgram::texts)
                        .orElse(entrypoint.isPresent() ? List.of() : config.command());
        var all =
                Stream.concat(
                                entrypoint.orElse(config.entrypoint()).stream()
                                        .dropWhile(String::isEmpty),
                                rest.stream())
                        .toList();
        if (all.isEmpty()) {
            throw new IllegalArgumentException(
                    "the image %s has no command; set command"
                            .formatted(settings.image().orElseThrow().name()));
        }
        return all;
    }

    private static List<String> texts(List<Literal> words) {
        return words.stream().map(Literal::text).toList();
    }

    private Map<String, String> environment(String host, ContainerUser user) {
        var environment = new HashMap<>(CommandProgram.DEFAULT_ENVIRONMENT);
        environment.remove("LANG");
        // Python does not sync its bytecode, and never starts again if a power failure truncates
        // it.
        environment.put("PYTHONDONTWRITEBYTECODE", "1");
        environment.putAll(Map.of("PATH", DEFAULT_PATH, "HOME", user.home(), "HOSTNAME", host));
        environment.putAll(config.environment());
        settings.environment().forEach((name, value) -> environment.put(name, value.text()));
        return environment;
    }
}
