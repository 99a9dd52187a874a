package io.faultline.scenario.init;

import io.faultline.driver.ProbeFinding;
import io.faultline.model.runtime.net.UnreachedAddress;
import io.faultline.scenario.compose.EnvFile;
import io.faultline.scenario.program.PrivateValues;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A project in Node.js, Python or Go as a `command`, with the backing services that its
/// dependencies show.
///
/// The project's configuration is code, which `init` does not read. It sets the usual variables
/// that the sources mention, and then leads the addresses that the running program tries to the
/// services.
public final class CommandStack implements Stack {

    private static final List<String> EXAMPLE_ENV_FILES =
            List.of(".env.example", ".env.sample", ".env.template", "example.env");
    private static final List<Integer> COMMON_PORTS =
            List.of(CommandProject.LISTEN_PORT, 3000, 8000, 5000, 4000);
    private static final List<String> WORKER_PACKAGES = List.of("celery", "rq", "dramatiq", "huey");

    private final Path projectDirectory;
    private final Path scenarioDirectory;
    private final CommandProject project;
    private final String name;
    private final List<ServiceClients> services;
    private final Map<String, String> configuredVariables = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<String> notes;
    private final Set<Integer> ports = new LinkedHashSet<>(COMMON_PORTS);
    private final Map<String, String> forwardedHostByPort = new TreeMap<>();
    private final Map<String, ServiceClients> servicesByAlias = new TreeMap<>();

    private CommandStack(
            Path projectDirectory,
            Path scenarioDirectory,
            CommandProject project,
            Map<Integer, Address> published)
            throws IOException {
        this.projectDirectory = projectDirectory;
        this.scenarioDirectory = scenarioDirectory;
        this.project = project;
        var own = ScenarioDraft.toHostname("" + projectDirectory.getFileName());
        name =
                own.isEmpty()
                                || ScenarioDraft.RESERVED_NAMES.contains(own)
                                || ScenarioDraft.HOST_BY_SERVICE.containsValue(own)
                        ? "app"
                        : own;
        notes = new ArrayList<>(project.notes());
        readEnvFileVariables();
        services =
                ServiceClients.ALL.stream()
                        .filter(it ->
                                it.isUsedBy(project.packages())
                                        || published.values().stream()
                                                .anyMatch(address ->
                                                        address.port() == it.kind().port())
                                        || configuredVariables.values().stream()
                                                .anyMatch(it::matchesUrl))
                        .toList();
        setConventionalVariables();
        published.forEach(this::forwardRemappedPort);
    }

    /// The project in a directory; empty if there is none that `init` can start.
    ///
    /// @param directory a real path
    /// @param folder the real path of the directory of the scenario file
    /// @param compose the project's Compose file, which has only its databases
    /// @throws IllegalArgumentException if the project is invalid, or does not build
    public static Optional<Stack> in(
            Path directory, Path folder, Optional<ComposeStack> compose, Consumer<String> progress)
            throws IOException {
        var project = CommandProject.in(directory, progress);
        var published = compose.map(ComposeStack::addressesByPublishedPort).orElse(Map.of());
        return project.isPresent()
                ? Optional.of(new CommandStack(directory, folder, project.get(), published))
                : Optional.empty();
    }

    /// The survey recognises a service only by its usual port.
    private void forwardRemappedPort(int localPort, Address published) {
        services.stream()
                .filter(it -> it.kind().port() == published.port() && localPort != published.port())
                .forEach(it ->
                        forwardedHostByPort.put(
                                "" + localPort, it.host() + ":" + published.port()));
    }

    /// A program reads its own `.env`. It cannot see one in the repository above it, and does not
    /// read an example, so the scenario refers to their variables.
    private void readEnvFileVariables() throws IOException {
        var own = projectDirectory.resolve(".env");
        var above =
                Stream.of(projectDirectory.resolveSibling(".env"))
                        .filter(it -> Files.exists(it.resolveSibling(".git")));
        var file =
                Stream.of(
                                Stream.of(own),
                                EXAMPLE_ENV_FILES.stream().map(projectDirectory::resolve),
                                above)
                        .flatMap(it -> it)
                        .filter(Files::isRegularFile)
                        .findFirst();
        if (file.isPresent()) {
            configuredVariables.putAll(
                    EnvFile.parseVariables(CommandProject.readTextOrEmpty(file.get())));
            configuredVariables.values().removeIf(String::isEmpty);
            if (!file.get().equals(own)) {
                var path = Optional.of(scenarioDirectory.relativize(file.get()).toString());
                configuredVariables
                        .keySet()
                        .forEach(it ->
                                environment.put(
                                        it,
                                        PrivateValues.Reference.toCurrent(it, path).toString()));
            }
        }
    }

    private void setConventionalVariables() throws IOException {
        var usual =
                new TreeMap<>(
                        Map.of(
                                "PORT",
                                "" + CommandProject.LISTEN_PORT,
                                "HOST",
                                CommandProject.ALL_INTERFACES));
        services.forEach(service ->
                service.addressVariables()
                        .forEach((variable, value) ->
                                usual.putIfAbsent(variable, value.formatted(service.host()))));
        var mentioned = new HashSet<String>();
        for (var file :
                CommandProject.findSourceFiles(
                        projectDirectory,
                        ".js",
                        ".mjs",
                        ".cjs",
                        ".ts",
                        ".py",
                        ".go",
                        "environment-variables.json",
                        "environment-variables.yml")) {
            var text = CommandProject.readForSearch(file);
            // In Node.js, process.env.PORT; elsewhere, the name is quoted or is a field of a
            // settings class. node-config has it as a value in a file of its own.
            usual.keySet().stream()
                    .filter(it ->
                            Stream.of(
                                            "env." + it,
                                            '"' + it + '"',
                                            "'" + it + "'",
                                            " " + it + ": str",
                                            ": " + it + "\n")
                                    .anyMatch(text::contains))
                    .forEach(mentioned::add);
        }
        usual.keySet()
                .removeIf(it -> !mentioned.contains(it) || configuredVariables.containsKey(it));
        environment.putAll(usual);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Path scenarioDirectory() {
        return scenarioDirectory;
    }

    @Override
    public Map<String, Object> settings(boolean isReplicated) {
        var program =
                ScenarioDraft.mapOf("command", ProgramDraft.escapeWords(project.startCommand()));
        if (!projectDirectory.equals(scenarioDirectory)) {
            program.put(
                    "directory",
                    ProgramDraft.escapeDollarSigns(
                            "" + scenarioDirectory.relativize(projectDirectory)));
        }
        if (isReplicated) {
            program.put("replicas", 2);
        }
        program.put("restartAfter", "1s");
        program.put(
                "before",
                project.setupCommands().stream()
                        .map(it -> Map.of("command", ProgramDraft.escapeWords(it)))
                        .toList());
        var variables = new LinkedHashMap<>(environment);
        variables.replaceAll((_, value) -> ProgramDraft.escapeDollarSigns(value));
        program.put("environment", variables);
        program.put("forward", forwardedHostByPort);
        program.values().removeIf(it -> Map.of().equals(it) || List.of().equals(it));
        var programs = ScenarioDraft.mapOf(name, program);
        for (var service : services) {
            var settings = ScenarioDraft.serviceSettings(service.kind(), Optional.empty());
            var names =
                    servicesByAlias.keySet().stream()
                            .filter(it -> servicesByAlias.get(it).equals(service))
                            .toList();
            if (!names.isEmpty()) {
                settings.put("aliases", names);
            }
            programs.put(service.host(), settings);
        }
        return ScenarioDraft.mapOf("programs", programs);
    }

    @Override
    public List<Address> candidateAddresses() {
        return ports.stream().map(it -> new Address(name, it)).toList();
    }

    @Override
    public List<Database> databases() {
        return services.stream()
                .filter(it -> Database.isReadableByClient(it.kind()))
                .map(it -> new Database(it.host(), it.kind(), Optional.empty(), Optional.empty()))
                .toList();
    }

    @Override
    public Duration maxStartupTime() {
        return Duration.ofSeconds(20);
    }

    /// Replicas share data only through a backing service.
    @Override
    public boolean canBeReplicated() {
        return !services.isEmpty();
    }

    @Override
    public boolean correctSettingsFrom(Survey survey) {
        int before = forwardedHostByPort.size() + servicesByAlias.size();
        for (var unreached : survey.addressesUnreachedBy(name)) {
            unreached
                    .localPort()
                    .ifPresent(port ->
                            services.stream()
                                    .filter(it -> it.kind().port() == port)
                                    .findFirst()
                                    .ifPresent(
                                            it -> forwardedHostByPort.put("" + port, it.host())));
            if (unreached.reason() == UnreachedAddress.Reason.NO_SUCH_HOST) {
                serviceForHost(unreached.address())
                        .ifPresent(it -> servicesByAlias.put(unreached.address(), it));
            }
        }
        boolean hasOtherPort =
                survey.findingsOfType(ProbeFinding.Page.class).isEmpty()
                        && ports.addAll(survey.listeningPorts(name));
        return hasOtherPort || forwardedHostByPort.size() + servicesByAlias.size() > before;
    }

    /// The service whose URL names a host, or else the one that a local name suggests.
    private Optional<ServiceClients> serviceForHost(String host) {
        for (var service : services) {
            for (var value : configuredVariables.values()) {
                if (service.matchesUrl(value) && List.of(value.split("[/:@,?]")).contains(host)) {
                    return Optional.of(service);
                }
            }
        }
        return services.stream()
                .filter(it -> it.hostNameFragments().stream().anyMatch(host::contains))
                .filter(_ -> host.matches("[a-z][a-z0-9_-]*"))
                .min(Comparator.comparing(it -> !host.contains(it.hostNameFragments().getFirst())));
    }

    @Override
    public List<String> findings() {
        var lines = new ArrayList<String>();
        lines.add(
                "%s: %s, started with %s"
                        .formatted(
                                name,
                                scenarioDirectory.relativize(project.markerFile()),
                                String.join(" ", project.startCommand())));
        project.setupCommands()
                .forEach(it -> lines.add("%s: migration %s".formatted(name, String.join(" ", it))));
        services.forEach(
                it -> lines.add(it.host() + ": " + io.faultline.model.Kind.name(it.kind())));
        return lines;
    }

    @Override
    public List<String> warnings() {
        return notes;
    }

    @Override
    public List<String> todoItems() {
        return WORKER_PACKAGES.stream()
                .filter(project.packages()::contains)
                .map(
                        "the project uses %s; add its worker under programs, or no job will run"
                                ::formatted)
                .toList();
    }

    @Override
    public SystemAccess access(ClientTarget target) {
        var local = new TreeMap<>(Map.of(target.port(), new Address(name, target.port())));
        services.forEach(
                it -> local.put(it.kind().port(), new Address(it.host(), it.kind().port())));
        return new SystemAccess(
                projectDirectory,
                target,
                local,
                local.values().stream().map(Address::host).toList(),
                Optional.empty());
    }
}
