package io.faultline.scenario;

import io.faultline.driver.VariedLoad;
import io.faultline.jdk.Platform;
import io.faultline.model.Changed;
import io.faultline.model.Others;
import io.faultline.model.Part;
import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.runtime.Executable;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.runtime.disk.FileSystemModel;
import io.faultline.model.runtime.launch.JvmOptions;
import io.faultline.report.verdict.Assertions;
import io.faultline.scenario.client.LoadProfile;
import io.faultline.scenario.format.Literal;
import io.faultline.scenario.format.NodeGroups;
import io.faultline.scenario.program.AssertionCalls;
import io.faultline.scenario.program.ClassPath;
import io.faultline.scenario.program.Libraries;
import io.faultline.scenario.program.Library;
import io.faultline.scenario.program.MainClass;
import io.faultline.scenario.program.OwnCode;
import io.faultline.scenario.program.ProgramDirectories;
import io.faultline.scenario.program.ProgramFiles;
import io.faultline.scenario.program.ProgramLaunch;
import io.faultline.scenario.program.ProgramSettings;
import io.faultline.scenario.program.ProgramVersion;
import io.faultline.scenario.program.Project;
import io.faultline.scenario.program.ServiceClassPath;
import io.faultline.scenario.program.SourceFile;
import io.faultline.scenario.program.StartDateSetting;
import io.faultline.scenario.service.ServiceKind;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Programs as they are, each on a machine that is called like it.
public record Programs(
        @Setting(
                        "the class path of the programs, in java's syntax: lib/* means all jars in"
                                + " a directory; default: the value of --class-path")
                Optional<String> classPath,
        @Setting(
                        "libraries to add to the class path with their dependencies, each as"
                            + " group:artifact:version, and the BOMs and exclusions that apply to"
                            + " them; resolved by Maven")
                List<Library> libraries,
        @Setting(
                        value =
                                "the average number of field accesses, array accesses, synchronized"
                                        + " blocks and calls after which the scheduler preempts a"
                                        + " thread; also enables priority scheduling and spurious"
                                        + " wake-ups; default: a thread runs until it blocks",
                        formerly = "interruptEvery")
                Optional<Integer> preemptEvery,
        @Setting(
                        value =
                                "the processor time that a thread uses each time it runs until it"
                                        + " blocks; the threads of a host run one at a time, and"
                                        + " slow-node and thread-starvation increase this time",
                        byDefault = "0ms",
                        formerly = "stepsTake")
                Duration stepTime,
        @Setting(
                        "whether to enable assert statements, as with java -ea; a failed assertion"
                                + " is a violation; default: disabled")
                Optional<Boolean> enableAssertions,
        @Setting(
                        "options of the java command for all programs except services, such as"
                                + " --add-opens, -D and -ea; default: none")
                Optional<List<String>> jvmOptions,
        @Setting(
                        "what the clocks of all hosts show when the run begins, as in 2027-01-31 or"
                                + " 2027-01-31T23:59:00Z; default: 2026-01-01")
                Optional<StartDateSetting> startDate,
        @Setting(
                        "what a power failure may do to unsynced changes: linux allows what ext4 or"
                            + " XFS allows, posix also reorders directory operations and persists"
                            + " them only with an fsync of the directory; default: linux")
                Optional<FileSystemModel> fileSystem,
        @Setting(
                        "whether the seed adds idle periods and bursts to the load of declared and"
                                + " bundled clients during chaos; default: steady load")
                Optional<Boolean> varyLoad,
        @Others @Setting("a program; the key is its hostname")
                Map<String, ProgramSettings> programs)
        implements NodeGroups {

    public Programs {
        programs = Collections.unmodifiableMap(new LinkedHashMap<>(programs));
        libraries = List.copyOf(libraries);
        jvmOptions = jvmOptions.map(List::copyOf);
        if (preemptEvery.filter(steps -> steps < 1).isPresent()) {
            throw new IllegalArgumentException(
                    "preemptEvery must be at least 1; got " + preemptEvery.get());
        }
        if (stepTime.isNegative()) {
            throw new IllegalArgumentException("stepTime must not be negative");
        }
        if (programs.isEmpty()) {
            throw new IllegalArgumentException(
                    "programs must contain at least one program, as in server: { main: … }");
        }
        for (var name : programs.keySet()) {
            if (!name.matches("[a-z]([a-z0-9-]{0,61}[a-z0-9])?")) {
                throw new IllegalArgumentException(
                        "a program's name is its hostname and must consist of lower-case letters, digits and dashes; got '%s'"
                                .formatted(name));
            }
            whole(name, programs);
        }
        checkHostnames(programs);
    }

    private static void checkHostnames(Map<String, ProgramSettings> programs) {
        var owners = new LinkedHashMap<String, String>();
        programs.keySet().forEach(name -> owners.put(name, name));
        programs.forEach((name, program) -> {
            for (var host : program.hosts(name)) {
                var owner = owners.computeIfAbsent(host, _ -> name);
                if (!owner.equals(name)) {
                    throw new IllegalArgumentException(
                            "%s and %s both use the name %s; rename one of them"
                                    .formatted(name, owner, host));
                }
            }
        });
    }

    /// The names of all hosts.
    public List<String> hosts() {
        return programs.keySet().stream().flatMap(name -> hosts(name).stream()).toList();
    }

    /// The hosts of a program, or the one host of that name; empty if the name is unknown.
    @Override
    public List<String> hosts(String name) {
        return programs.containsKey(name)
                ? programs.get(name).hosts(name)
                : programOn(name).map(_ -> List.of(name)).orElse(List.of());
    }

    /// The name of the program that a host runs.
    public Optional<String> programOn(String host) {
        return programs.keySet().stream()
                .filter(name -> programs.get(name).hosts(name).contains(host))
                .findFirst();
    }

    /// The settings of a program or host, including those inherited through `like`.
    ProgramSettings whole(String name) {
        return whole(programOn(name).orElse(name), programs);
    }

    /// The parts of the system that they are, each with a new folder.
    public List<Part> parts(Phases phases, long seed) {
        ProgramDirectories.clear();
        var beginning =
                startDate
                        .map(StartDateSetting::instant)
                        .orElse(Instant.EPOCH.plusNanos(Platform.BEGINNING));
        var load =
                load(phases, seed)
                        .map(it -> it.text(beginning.plus(phases.warmup()).toEpochMilli()));
        return hosts().stream().map(host -> part(host, phases, load)).toList();
    }

    /// The load that a seed generates; empty without `varyLoad`.
    public Optional<LoadProfile> load(Phases phases, long seed) {
        return varyLoad.filter(isOn -> isOn).map(_ -> LoadProfile.of(seed, phases.chaos()));
    }

    /// Whether a host runs a program that is started again after it exits.
    public boolean restarts(String host) {
        return programOn(host).flatMap(name -> whole(name).restartAfter()).isPresent();
    }

    private Part part(String name, Phases phases, Optional<String> load) {
        var settings = whole(name).on(name, hosts(programOn(name).orElseThrow()));
        var code = launch(name, settings).executable(places(settings));
        var versions = new LinkedHashMap<String, Executable>();
        for (var version : settings.versionNames()) {
            var other = settings.in(version);
            versions.put(version, launch(name, other).executable(places(other)));
        }
        var properties = new LinkedHashMap<>(code.launch().options().properties());
        properties.putAll(texts(settings.properties()));
        load.ifPresent(profile -> properties.put(VariedLoad.PROPERTY, profile));
        return new ProcessSpec(
                        new NodeId(name),
                        code.classPath(),
                        code.main(),
                        settings.arguments().stream().map(Literal::text).toList(),
                        properties,
                        launch(name, settings).environment(),
                        Optional.of(ProgramDirectories.make(name, settings.files())),
                        settings.starts().map(phases.warmup()::plus).orElse(Duration.ZERO),
                        settings.restartAfter(),
                        isSubstitute(code) ? 0 : preemptEvery.orElse(0),
                        stepTime,
                        code.launch(),
                        settings.nativeLibraries().orElse(List.of()),
                        fileSystem.orElse(FileSystemModel.LINUX),
                        Optional.of(Duration.ofNanos(phases.end().nanos())),
                        versions)
                .named(name);
    }

    /// A race in one of Faultline's own substitutes would be a false alarm.
    private static boolean isSubstitute(Executable code) {
        return code.main().startsWith("io.faultline.substitute.");
    }

    private ProgramLaunch launch(String name, ProgramSettings settings) {
        return new ProgramLaunch(
                settings,
                jvmOptions.filter(_ -> service(name).isEmpty()).orElse(List.of()),
                enableAssertions.orElse(false),
                startDate.map(StartDateSetting::instant));
    }

    /// The JVM options of a program that have no effect.
    public List<JvmOptions.Ignored> ignoredOptions(String name) {
        return launch(name, whole(name)).ignored(() -> places(whole(name)));
    }

    private JvmOptions jvmOptions(String name) {
        return launch(name, whole(name)).options();
    }

    /// Why an agent of a program cannot start, if one cannot.
    ///
    /// @param version one of its [#versions]; empty for the one that it starts with
    public Optional<String> agentMistake(String name, Optional<String> version) {
        var settings = whole(name, version);
        List<Path> places;
        try {
            places = jvmOptions(name).agents().isEmpty() ? null : places(settings);
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // which is reported at the option or the class path
        }
        return Optional.ofNullable(places).flatMap(launch(name, settings)::agentMistake);
    }

    /// Whether any program executes its `assert` statements.
    public boolean hasAssertionsEnabled() {
        return programs.keySet().stream().anyMatch(it -> jvmOptions(it).assertions().enablesAny());
    }

    /// Why a program is not due before the end of the run, if it is not.
    public Optional<String> lateStart(String name, Phases phases) {
        return whole(name)
                .starts()
                .map(phases::at)
                .filter(due -> !due.isBefore(phases.end()))
                .map(due ->
                        "it would start at %s%s, but the run ends at %s"
                                .formatted(
                                        due,
                                        phases.warmup().isZero()
                                                ? ""
                                                : " ('starts' counts from the end of the warm-up)",
                                        phases.end()));
    }

    /// When a program starts, counted from the end of the warm-up; empty if before the warm-up.
    public Optional<Duration> starts(String name) {
        return whole(name).starts();
    }

    /// Why libraries are not there, if any is not.
    public Optional<String> missing() {
        try {
            common();
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /// The backing service that a program or host runs, if it runs one.
    public Optional<ServiceKind> service(String name) {
        return whole(name).service();
    }

    /// The names of the versions of a program or host, besides the one that it starts with.
    public List<String> versions(String name) {
        return whole(name).versionNames();
    }

    /// Why the libraries of a program cannot be resolved, if they cannot.
    ///
    /// @param version one of its [#versions]; empty for the one that it starts with
    public Optional<String> missing(String name, Optional<String> version) {
        try {
            specified(whole(name, version));
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /// Why a program cannot begin, as far as that is known before.
    ///
    /// @param version one of its [#versions]; empty for the one that it starts with
    public Optional<String> mistake(String name, Optional<String> version) {
        if (service(name).isPresent()) {
            return Optional.empty();
        }
        if (source(name, version).map(Path::of).filter(Files::notExists).isPresent()) {
            return Optional.empty(); // which is said of the file
        }
        try {
            places(whole(name, version));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // which is said of the class path
        }
        try {
            var ready = compiled(name, version);
            return new MainClass(ready.main().orElseThrow(), places(ready)).mistake();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage()); // It is a source that cannot be compiled.
        }
    }

    private ProgramSettings whole(String name, Optional<String> version) {
        var settings = whole(name);
        return version.map(it ->
                        Changed.in(settings, "libraries", Optional.of(libraries(settings))).in(it))
                .orElse(settings);
    }

    /// The version that a program starts with, which has no name, and then its others.
    public Stream<Optional<String>> allVersions(String name) {
        return Stream.concat(
                Stream.of(Optional.empty()), versions(name).stream().map(Optional::of));
    }

    /// The assertions in their code.
    public Assertions assertions() {
        var ready = ready();
        return AssertionCalls.in(
                programs.keySet().stream()
                        .filter(name -> service(name).isEmpty())
                        .flatMap(name -> allVersions(name).map(it -> ready.whole(name, it)))
                        .map(ready::places)
                        .map(ClassPath::new)
                        .toList());
    }

    private static Map<String, String> texts(Map<String, Literal> values) {
        var texts = new LinkedHashMap<String, String>();
        values.forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }

    private List<Path> places(ProgramSettings settings) {
        var text = specified(settings).orElseGet(Programs::ofCaller);
        return ClassPath.of(text, "classPath").places();
    }

    /// Where the classes of all programs are, with their libraries; nothing if that is not said.
    private Optional<String> common() {
        return joined(classPath, libraries);
    }

    /// The class path that the scenario specifies for a program, with its libraries.
    private Optional<String> specified(ProgramSettings settings) {
        if (settings.service().isPresent()) {
            return settings.service().map(ServiceClassPath::of);
        }

        return joined(
                settings.project()
                        .map(directory -> new Project(Path.of(directory)).module().classPath())
                        .or(settings::classPath)
                        .or(this::classPath),
                libraries(settings));
    }

    private List<Library> libraries(ProgramSettings settings) {
        return settings.libraries().orElse(settings.hasOwnCode() ? List.of() : libraries);
    }

    private static Optional<String> joined(Optional<String> classPath, List<Library> libraries) {
        return Stream.concat(
                        classPath.stream(),
                        libraries.isEmpty()
                                ? Stream.empty()
                                : Stream.of(Libraries.of(libraries).classPath()))
                .reduce((one, other) -> one + File.pathSeparator + other);
    }

    /// The class path of programs of which none is said: that of own classes, or of the caller,
    /// such as a test.
    private static String ofCaller() {
        var places = OwnCode.places();
        if (!places.isEmpty()) {
            return String.join(File.pathSeparator, places);
        }
        // The JVM ignores missing entries, such as the conf directory of a Spark executor.
        var entries = ClassPath.inFull(System.getProperty("java.class.path"), Path.of(""));
        return Stream.of(entries.split(File.pathSeparator))
                .filter(entry -> entry.endsWith("*") || new File(entry).exists())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /// The same as a JVM starts them: with the jars of their libraries, and sources compiled.
    public Programs ready() {
        var ready = new LinkedHashMap<String, ProgramSettings>();
        programs.keySet().forEach(name -> ready.put(name, compiled(name)));
        return new Programs(
                common().or(() -> Optional.of(ofCaller())),
                List.of(),
                preemptEvery,
                stepTime,
                enableAssertions,
                jvmOptions,
                startDate,
                fileSystem,
                varyLoad,
                ready);
    }

    /// The class path that the scenario or the command line gives a program; empty if neither does.
    private String given(ProgramSettings settings) {
        return specified(settings)
                .orElseGet(() -> String.join(File.pathSeparator, OwnCode.places()));
    }

    /// The jars, sources and files that they are started from.
    Stream<ProgramInput> inputs() {
        return programs.keySet().stream().flatMap(this::inputs);
    }

    private Stream<ProgramInput> inputs(String name) {
        return Stream.of(
                        allVersions(name).flatMap(version -> inputs(name, version)),
                        whole(name).files().flatMap(ProgramFiles::folder).stream()
                                .map(it -> new ProgramInput("files of " + name, Path.of(it))),
                        launch(name, whole(name))
                                .agentFiles()
                                .map(it -> new ProgramInput("classes", it)))
                .flatMap(inputs -> inputs);
    }

    private Stream<ProgramInput> inputs(String name, Optional<String> version) {
        var classPath = given(whole(name, version));
        var places = ClassPath.of(classPath, "classPath").places();
        var suffix = version.map(" of version %s"::formatted).orElse("");
        return Stream.concat(
                        source(name, version).stream()
                                .flatMap(it ->
                                        new SourceFile(Path.of(it), classPath).used().stream())
                                .map(file -> new ProgramInput("sources", file)),
                        Stream.concat(
                                ProgramInput.classes(places),
                                ProgramLaunch.jarsAround(places)
                                        .map(jar -> new ProgramInput("classes", jar))))
                .map(input -> new ProgramInput(input.role() + suffix, input.place()));
    }

    /// A program and its versions, each with a main class and a plain class path.
    private ProgramSettings compiled(String name) {
        if (service(name).isPresent()) {
            return whole(name);
        }
        var versions = new LinkedHashMap<String, ProgramVersion>();
        for (var version : versions(name)) {
            var compiled = compiled(name, Optional.of(version));
            versions.put(
                    version,
                    new ProgramVersion(
                            compiled.main(),
                            Optional.empty(),
                            compiled.classPath(),
                            Optional.empty()));
        }
        return Changed.in(
                compiled(name, Optional.empty()),
                "versions",
                Optional.of(versions).filter(it -> !it.isEmpty()));
    }

    private ProgramSettings compiled(String name, Optional<String> version) {
        var settings = whole(name, version);
        var source =
                source(name, version)
                        .map(it -> new SourceFile(Path.of(it), given(settings)).compile());
        var main =
                settings.main()
                        .filter(it -> !isSource(it))
                        .orElseGet(() -> source.orElseThrow().main());
        var classPath =
                source.map(SourceFile.Compiled::classPath)
                        .or(() -> specified(settings).map(it -> withClients(main, it)))
                        .orElseGet(Programs::ofCaller);
        return Changed.in(
                settings,
                "main",
                Optional.of(main),
                "classPath",
                Optional.of(classPath),
                "project",
                Optional.empty(),
                "libraries",
                Optional.empty());
    }

    /// A build may provide Faultline's Java clients only at compile time.
    private static String withClients(String main, String classPath) {
        try {
            return new MainClass(main, ClassPath.of(classPath, "classPath").places()).lacksClients()
                    ? classPath + File.pathSeparator + SourceFile.clients()
                    : classPath;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<String> source(String name, Optional<String> version) {
        var own =
                version.map(it -> whole(name).versions().orElseThrow().get(it))
                        .flatMap(ProgramVersion::main);
        return own.isPresent() ? own.filter(Programs::isSource) : source(name);
    }

    /// The source of its class, or else of that of a program that it is like: unless it has a class
    /// path of its own, it has those classes, too.
    private Optional<String> source(String name) {
        var source = whole(name).main().filter(Programs::isSource);
        for (var at = Optional.of(name); source.isEmpty() && at.isPresent(); ) {
            var program = programs.get(at.get());
            source = program.main().filter(Programs::isSource);
            at = program.hasOwnCode() ? Optional.empty() : program.like();
        }
        return source;
    }

    private static boolean isSource(String main) {
        return main.endsWith(SourceFile.SUFFIX);
    }

    private static ProgramSettings whole(String name, Map<String, ProgramSettings> programs) {
        var seen = new TreeSet<String>();
        var settings = programs.get(name);
        for (var like = settings.like(); like.isPresent(); like = settings.like()) {
            var other = programs.get(like.get());
            if (other == null) {
                throw new IllegalArgumentException(
                        "'like' of %s must name a program; got '%s'; known: %s"
                                .formatted(name, like.get(), String.join(", ", programs.keySet())));
            }
            if (!seen.add(like.get())) {
                throw new IllegalArgumentException(name + " inherits from itself through 'like'");
            }
            settings = settings.besides(other);
        }
        return settings;
    }
}
