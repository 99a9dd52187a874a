package io.faultline.scenario.init;

import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.Project;
import io.faultline.toolchain.ProjectModule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates a scenario file for a user's built Java project, for the `init` command. The scenario
/// has a program for each service module, their databases and brokers, a client and random faults.
public final class ProjectScenario extends ScenarioDraft {

    private final Project projectSetting;
    private final Path scenarioDirectory;
    private final ComposeFile compose;
    private final List<ProgramDraft> programs = new ArrayList<>();

    /// @param modules the modules of the build; at least one has a main class
    /// @param scenarioDirectory the real path of the directory of the scenario file
    /// @throws IllegalArgumentException if the project's configuration is invalid
    public ProjectScenario(
            Project projectSetting, List<ProjectModule> modules, Path scenarioDirectory)
            throws IOException {
        this.projectSetting = projectSetting;
        this.scenarioDirectory = scenarioDirectory;
        var directory = Path.of(projectSetting.directory());
        var services = selectServiceModules(directory, modules);
        var parent = directory.getParent();
        var above =
                Stream.ofNullable(parent)
                        .filter(Project::hasBuildFile)
                        .flatMap(it ->
                                DescriptorFiles.findComposeFiles(it).stream()
                                        .filter(file -> file.getParent().equals(it)));
        this.compose =
                ComposeFile.read(
                        Stream.concat(DescriptorFiles.findComposeFiles(directory).stream(), above)
                                .toList());
        var containers = new ArrayList<Optional<ComposeFile.Service>>();
        for (var module : services) {
            var application =
                    ApplicationConfig.in(module.outputDirectories(), Map.of())
                            .get("spring.application.name");
            containers.add(
                    compose.serviceForModule(
                            module.directory(),
                            Stream.concat(
                                            Stream.of("" + module.directory().getFileName()),
                                            application.stream())
                                    .toList()));
        }
        // The environment of a container names other hosts as Compose does.
        boolean keepsNames = containers.stream().anyMatch(Optional::isPresent);
        Function<ServiceKind, String> hostnames =
                kind ->
                        compose.serviceOfKind(kind)
                                .filter(_ -> keepsNames)
                                .map(it -> toHostname(it.name()))
                                .filter(it -> !it.isEmpty())
                                .orElse(HOST_BY_SERVICE.get(kind));
        for (int i = 0; i < services.size(); i++) {
            var module = services.get(i);
            var name =
                    toHostname(
                            containers
                                    .get(i)
                                    .filter(_ -> services.size() > 1)
                                    .map(ComposeFile.Service::name)
                                    .orElse("" + module.directory().getFileName()));
            var taken =
                    Stream.of(
                                    RESERVED_NAMES.stream(),
                                    HOST_BY_SERVICE.keySet().stream().map(hostnames),
                                    programs.stream().map(it -> it.name))
                            .flatMap(it -> it)
                            .toList();
            var documents =
                    DescriptorFiles.findOpenApiFiles(
                            services.size() == 1 ? directory : module.directory());
            programs.add(
                    new ProgramDraft(
                            name.isEmpty() || taken.contains(name)
                                    ? "app" + (i == 0 ? "" : "-" + (i + 1))
                                    : name,
                            module,
                            containers.get(i),
                            hostnames,
                            documents));
        }
        programs.forEach(program -> program.redirectUrlsTo(programs));
    }

    /// The modules to run: the project itself if it has a main class, or else those that are
    /// services.
    private static List<ProjectModule> selectServiceModules(
            Path directory, List<ProjectModule> modules) {
        var runnable = modules.stream().filter(it -> !it.mainClasses().isEmpty()).toList();
        return Stream.<Predicate<ProjectModule>>of(
                        it -> it.directory().equals(directory),
                        it -> Dependencies.of(it).isService(),
                        _ -> true)
                .map(wanted -> runnable.stream().filter(wanted).toList())
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Override
    String name() {
        return programs.size() == 1
                ? programs.getFirst().name
                : Optional.of(toHostname("" + Path.of(projectSetting.directory()).getFileName()))
                        .filter(it -> !it.isEmpty())
                        .orElse("app");
    }

    @Override
    Path scenarioDirectory() {
        return scenarioDirectory;
    }

    @Override
    List<ClientDraft> candidateClients() {
        return WritingClient.combineWithEachLogin(
                programs.stream()
                        .flatMap(ProgramDraft::candidateClients)
                        .sorted(Comparator.comparing(it -> it.workload().source())));
    }

    /// Replicas share data only through a backing service. Other programs would need a load
    /// balancer to reach them.
    @Override
    boolean canBeReplicated() {
        return programs.size() == 1 && !programs.getFirst().backingServices.hostByService.isEmpty();
    }

    /// Services may find each other through Eureka, whose caches take minutes to fill.
    @Override
    Optional<Duration> clientReadyTimeout() {
        return Optional.of(Duration.ofMinutes(3))
                .filter(_ ->
                        programs.stream()
                                .anyMatch(it -> it.dependencies.hasAnyArtifact("eureka-client")));
    }

    /// Links the files of the programs into a directory beside the scenario, so that runs get their
    /// current content.
    ///
    /// @return the directory, if a program has files
    public Optional<Path> linkProgramFiles() throws IOException {
        for (var program : programs) {
            for (var file : program.requiredFiles().entrySet()) {
                var link =
                        scenarioDirectory
                                .resolve(FILES_DIRECTORY)
                                .resolve(program.name)
                                .resolve(file.getKey());
                if (Files.notExists(link, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createSymbolicLink(
                            link,
                            Files.createDirectories(link.getParent()).relativize(file.getValue()));
                }
            }
        }
        return Optional.of(scenarioDirectory.resolve(FILES_DIRECTORY))
                .filter(_ -> programs.stream().anyMatch(it -> !it.requiredFiles().isEmpty()));
    }

    @Override
    List<String> findings(Choice choice) {
        var lines = new ArrayList<String>();
        programs.forEach(it -> lines.addAll(it.findings(scenarioDirectory)));
        hostByService()
                .forEach((service, host) ->
                        lines.add(host + ": " + io.faultline.model.Kind.name(service)));
        choice.client().ifPresent(it -> lines.addAll(it.describeRequests()));
        return lines;
    }

    @Override
    List<String> warnings(Choice choice) {
        var mySql =
                programs.stream()
                        .flatMap(it -> it.backingServices.database().stream())
                        .filter(it -> it.dialect() == SqlDialect.MYSQL)
                        .limit(1)
                        .map(it -> it.host() + " runs MariaDB in place of MySQL");
        return Stream.concat(programs.stream().flatMap(it -> it.dataLossWarnings().stream()), mySql)
                .toList();
    }

    @Override
    List<String> todoItems(Choice choice) {
        var gaps =
                programs.stream()
                        .flatMap(it -> it.todoItems().stream())
                        .distinct()
                        .collect(Collectors.toCollection(ArrayList::new));
        if (choice.client().isEmpty()) {
            if (programs.stream().allMatch(it -> it.port.isEmpty())) {
                gaps.add("set the client's port; the configuration names none");
            }
            gaps.add(
                    "give the client a request that stores $id (write) and one that returns all"
                            + " stored ids (list); "
                            + describeKnownRoutes());
            gaps.add("then uncomment clients and expect; until then, no data is checked");
        } else if (choice.client().get().needsExistingAccount()) {
            gaps.add(EXISTING_ACCOUNT_HINT);
        }
        return gaps;
    }

    private String describeKnownRoutes() {
        var routes =
                programs.stream()
                        .flatMap(it -> it.api.routes().stream())
                        .map(HttpRoute::toString)
                        .limit(10)
                        .toList();
        return routes.isEmpty()
                ? "no routes were found in annotations or an OpenAPI document"
                : "the routes include " + String.join(", ", routes);
    }

    @Override
    ClientTarget exampleTarget() {
        var program = programs.getFirst();
        return new ClientTarget(
                program.name,
                program.port.orElse(ProgramDraft.DEFAULT_PORT),
                false,
                Map.of(),
                Map.of(),
                program.api);
    }

    @Override
    List<Stack.Database> sqlDatabases() {
        return hostByService().entrySet().stream()
                .filter(it -> it.getKey().jdbcDriverCoordinates().isPresent())
                .map(it ->
                        new Stack.Database(
                                it.getValue(), it.getKey(), Optional.empty(), Optional.empty()))
                .toList();
    }

    @Override
    SystemAccess access() {
        var local = new TreeMap<Integer, Stack.Address>();
        hostByService()
                .forEach((kind, host) ->
                        local.put(kind.port(), new Stack.Address(host, kind.port())));
        for (var program : programs) {
            int port = program.port.orElse(ProgramDraft.DEFAULT_PORT);
            local.putIfAbsent(port, new Stack.Address(program.name, port));
        }
        return new SystemAccess(
                Path.of(projectSetting.directory()),
                exampleTarget(),
                local,
                Stream.concat(
                                programs.stream().map(it -> it.name),
                                hostByService().values().stream())
                        .toList(),
                Optional.empty());
    }

    @Override
    Map<String, Object> systemSettings(boolean isReplicated) {
        var all = new LinkedHashMap<String, Object>();
        for (var program : programs) {
            var settings = mapOf("project", projectSetting(program.module));
            if (isReplicated) {
                settings.put("replicas", 2);
            }
            settings.putAll(program.settings());
            if (!program.requiredFiles().isEmpty()) {
                settings.put("files", FILES_DIRECTORY + "/" + program.name);
            }
            all.put(program.name, settings);
        }
        hostByService()
                .forEach((service, host) -> {
                    var script =
                            compose.serviceOfKind(service)
                                    .map(ComposeFile.Service::initScripts)
                                    .filter(it -> it.size() == 1 && service != ServiceKind.MONGODB)
                                    .map(it -> pathRelativeToScenario(it.getFirst()));
                    all.put(host, serviceSettings(service, script));
                });
        return mapOf("programs", all);
    }

    private Object projectSetting(ProjectModule module) {
        var settings = mapOf("directory", pathRelativeToScenario(module.directory()));
        projectSetting.arguments().ifPresent(it -> settings.put("arguments", it));
        projectSetting.jdk().ifPresent(it -> settings.put("jdk", it));
        return settings.size() == 1 ? settings.get("directory") : settings;
    }

    private String pathRelativeToScenario(Path path) {
        return path.equals(scenarioDirectory)
                ? "."
                : ProgramDraft.escapeDollarSigns(scenarioDirectory.relativize(path).toString());
    }

    private Map<ServiceKind, String> hostByService() {
        var hosts = new EnumMap<ServiceKind, String>(ServiceKind.class);
        programs.forEach(it -> hosts.putAll(it.backingServices.hostByService));
        return hosts;
    }
}
