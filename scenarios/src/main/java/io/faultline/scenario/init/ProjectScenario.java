package io.faultline.scenario.init;

import io.faultline.scenario.Scenario;
import io.faultline.scenario.service.ServiceKind;
import io.faultline.toolchain.Project;
import io.faultline.toolchain.ProjectModule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates a scenario file for a user's built Java project, for the `init` command. The scenario
/// has a program for each service module, their databases and brokers, a client and random faults.
public final class ProjectScenario extends ScenarioDraft {

    private final Project project;
    private final Path scenarioDirectory;
    private final ComposeFile compose;
    private final List<ProgramDraft> programs = new ArrayList<>();

    /// @param modules the modules of the build; at least one has a main class
    /// @param scenarioDirectory the real path of the directory of the scenario file
    /// @throws IllegalArgumentException if the project's configuration is invalid
    public ProjectScenario(Project project, List<ProjectModule> modules, Path scenarioDirectory)
            throws IOException {
        this.project = project;
        this.scenarioDirectory = scenarioDirectory;
        var directory = Path.of(project.directory());
        var services = services(directory, modules);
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
                    ApplicationConfig.in(module.outputs(), Map.of()).get("spring.application.name");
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
                                .map(it -> hostname(it.name()))
                                .filter(it -> !it.isEmpty())
                                .orElse(HOSTS.get(kind));
        for (int i = 0; i < services.size(); i++) {
            var module = services.get(i);
            var name =
                    hostname(
                            containers
                                    .get(i)
                                    .filter(_ -> services.size() > 1)
                                    .map(ComposeFile.Service::name)
                                    .orElse("" + module.directory().getFileName()));
            var taken =
                    Stream.of(
                                    RESERVED_NAMES.stream(),
                                    HOSTS.keySet().stream().map(hostnames),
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
        programs.forEach(program -> program.connectTo(programs));
    }

    /// The modules to run: the project itself if it has a main class, or else those that are
    /// services.
    private static List<ProjectModule> services(Path directory, List<ProjectModule> modules) {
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
                : Optional.of(hostname("" + Path.of(project.directory()).getFileName()))
                        .filter(it -> !it.isEmpty())
                        .orElse("app");
    }

    @Override
    Path scenarioDirectory() {
        return scenarioDirectory;
    }

    @Override
    List<ClientDraft> clients() {
        return WritingClient.withLogins(
                programs.stream()
                        .flatMap(ProgramDraft::clients)
                        .sorted(Comparator.comparing(it -> it.workload().source())));
    }

    /// Replicas share data only through a backing service. Other programs would need a load
    /// balancer to reach them.
    @Override
    boolean canBeReplicated() {
        return programs.size() == 1 && !programs.getFirst().services.hosts.isEmpty();
    }

    /// Services may find each other through Eureka, whose caches take minutes to fill.
    @Override
    Optional<String> readyWithin() {
        return Optional.of("180s")
                .filter(_ ->
                        programs.stream().anyMatch(it -> it.dependencies.has("eureka-client")));
    }

    /// Links the files of the programs into a directory beside the scenario, so that runs get their
    /// current content.
    ///
    /// @return the directory, if a program has files
    public Optional<Path> linkFiles() throws IOException {
        for (var program : programs) {
            for (var file : program.files().entrySet()) {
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
                .filter(_ -> programs.stream().anyMatch(it -> !it.files().isEmpty()));
    }

    @Override
    List<String> findings(Choice choice) {
        var lines = new ArrayList<String>();
        programs.forEach(it -> lines.addAll(it.findings(scenarioDirectory)));
        hosts().forEach((service, host) ->
                lines.add(host + ": " + io.faultline.model.Kind.name(service)));
        choice.client().ifPresent(it -> lines.addAll(it.findings()));
        return lines;
    }

    @Override
    List<String> warnings(Choice choice) {
        var mySql =
                programs.stream()
                        .flatMap(it -> it.services.database().stream())
                        .filter(it -> it.dialect() == SqlDialect.MYSQL)
                        .limit(1)
                        .map(it -> it.host() + " runs MariaDB in place of MySQL");
        return Stream.concat(programs.stream().flatMap(it -> it.warnings().stream()), mySql)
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
                            + knownRoutes());
            gaps.add("then uncomment clients and expect; until then, no data is checked");
        } else if (choice.client().get().needsAccount()) {
            gaps.add(NEEDS_ACCOUNT);
        }
        return gaps;
    }

    private String knownRoutes() {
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
    String systemYaml(boolean isReplicated) {
        var all = new LinkedHashMap<String, Object>();
        for (var program : programs) {
            var settings = map("project", project(program.module));
            if (isReplicated) {
                settings.put("replicas", 2);
            }
            settings.putAll(program.settings());
            if (!program.files().isEmpty()) {
                settings.put("files", FILES_DIRECTORY + "/" + program.name);
            }
            all.put(program.name, settings);
        }
        hosts().forEach((service, host) -> {
            var settings = map("service", service);
            compose.serviceOfKind(service)
                    .map(ComposeFile.Service::initScripts)
                    .filter(it -> it.size() == 1 && service != ServiceKind.MONGODB)
                    .ifPresent(scripts ->
                            settings.put("server", map("init", relative(scripts.getFirst()))));
            all.put(host, settings);
        });
        return yaml("apiVersion", Scenario.API_VERSION, "name", name(), "programs", all);
    }

    private Object project(ProjectModule module) {
        var settings = map("directory", relative(module.directory()));
        project.arguments().ifPresent(it -> settings.put("arguments", it));
        project.jdk().ifPresent(it -> settings.put("jdk", it));
        return settings.size() == 1 ? settings.get("directory") : settings;
    }

    private String relative(Path path) {
        return path.equals(scenarioDirectory)
                ? "."
                : ProgramDraft.escaped(scenarioDirectory.relativize(path).toString());
    }

    private Map<ServiceKind, String> hosts() {
        var hosts = new EnumMap<ServiceKind, String>(ServiceKind.class);
        programs.forEach(it -> hosts.putAll(it.services.hosts));
        return hosts;
    }
}
