package io.faultline.toolchain;

import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

/// Reads a Maven POM or settings file with XPath to find its modules, parent, properties, output
/// directories and possible input paths. Dependency resolution is left to Maven. An unreadable file
/// is treated as empty, since Maven reports it.
final class Pom {

    static final String NAME = "pom.xml";

    /// Elements that never name an input of compilation.
    private static final Set<String> ELEMENTS_WITHOUT_INPUTS =
            Set.of(
                    ("groupId artifactId version id name description url goal phase scope modules"
                                    + " subprojects parent developers contributors licenses scm"
                                    + " dependencyManagement distributionManagement servers"
                                    + " reporting localRepository finalName outputDirectory"
                                    + " testOutputDirectory testSourceDirectory testResources"
                                    + " excludes")
                            .split(" "));

    private static final Set<String> PLUGINS_WITHOUT_INPUTS =
            Set.of("maven-clean-plugin", "maven-surefire-plugin", "maven-failsafe-plugin");

    /// Parts of the names of elements that hold the location of sources.
    private static final List<String> SOURCE_ELEMENT_NAME_PARTS =
            List.of(
                    "source",
                    "input",
                    "spec",
                    "schema",
                    "proto",
                    "import",
                    "template",
                    "exists",
                    "missing");

    /// The text of an element or attribute.
    ///
    /// @param isSource whether the element's name indicates that the text names an input
    record Value(String text, boolean isSource) {}

    private final Path directory;
    private final Optional<Document> document;
    private final XPath xpath = XPathFactory.newDefaultInstance().newXPath();
    private final Map<String, List<Node>> xpathCache = new HashMap<>(); // never iterated

    Pom(Path file) {
        this.directory = file.getParent();
        this.document = parseXml(file);
    }

    /// The POM of a project.
    static Pom in(Path directory) {
        return new Pom(directory.resolve(NAME));
    }

    private static Optional<Document> parseXml(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            var factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            var parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler());
            return Optional.of(parser.parse(file.toFile()));
        } catch (IOException | SAXException _) {
            return Optional.empty();
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// The directories of this project and its modules at any depth, except modules in profiles.
    Set<Path> activeModules() {
        return collectModules("/project/modules/module | /project/subprojects/subproject");
    }

    /// The directories of this project and its modules at any depth, in any profile.
    Set<Path> allModules() {
        return collectModules("//modules/module | //subprojects/subproject");
    }

    private Set<Path> collectModules(String expression) {
        var found = new LinkedHashSet<Path>();
        addModules(expression, found);
        return found;
    }

    private void addModules(String expression, Set<Path> found) {
        if (found.add(directory)) {
            selectPaths(expression)
                    .map(module -> Files.isRegularFile(module) ? module.getParent() : module)
                    .forEach(module -> in(module).addModules(expression, found));
        }
    }

    /// Where Maven looks for the parent before it asks the repository.
    Optional<Path> parentFile() {
        return Stream.concat(
                        selectPaths("/project/parent/relativePath"),
                        selectNodes("/project/parent[not(relativePath)]").stream()
                                .map(_ -> directory.resolve("..").normalize()))
                .map(parent -> Files.isDirectory(parent) ? parent.resolve(NAME) : parent)
                .findFirst();
    }

    /// The parent, as `group:artifact:version`.
    Optional<String> parentCoordinates() {
        return selectNodes("/project/parent").stream().map(Pom::coordinates).findFirst();
    }

    boolean isParentOf(Pom other) {
        return selectTexts("/project/artifactId")
                .equals(other.selectTexts("/project/parent/artifactId"));
    }

    /// The imported BOMs, each as `group:artifact:version`.
    Stream<String> importedBoms() {
        return selectNodes("//dependencyManagement/dependencies/dependency[scope='import']")
                .stream()
                .map(Pom::coordinates);
    }

    private static String coordinates(Node element) {
        return Stream.of("groupId", "artifactId", "version")
                .map(name -> childText(element, name))
                .collect(Collectors.joining(":"));
    }

    /// The properties of all profiles, and the project's coordinates.
    List<Map.Entry<String, String>> properties() {
        var own = selectNodes("/project/groupId | /project/artifactId | /project/version").stream();
        return Stream.concat(
                        selectNodes("/project/properties/* | //profile/properties/*").stream()
                                .map(it -> Map.entry(it.getNodeName(), text(it))),
                        own.map(it -> Map.entry("project." + it.getNodeName(), text(it))))
                .toList();
    }

    /// The build directories and class directories of all profiles.
    List<String> outputDirectories() {
        return selectTexts(
                "(/project | //profile)/build/*[self::directory or self::outputDirectory]");
    }

    /// The values that may name an input of the build, in any profile.
    Stream<Value> possibleInputValues() {
        return document.stream().flatMap(it -> possibleInputValues(it.getDocumentElement()));
    }

    private static Stream<Value> possibleInputValues(Node element) {
        if (ELEMENTS_WITHOUT_INPUTS.contains(element.getNodeName())
                || PLUGINS_WITHOUT_INPUTS.contains(childText(element, "artifactId"))) {
            return Stream.empty();
        }
        var attributes = element.getAttributes();
        var found = new ArrayList<Value>();
        for (int i = 0; i < attributes.getLength(); i++) {
            found.add(new Value(attributes.item(i).getNodeValue(), false));
        }
        if (children(element).findAny().isEmpty()) {
            var parent = element.getParentNode();
            var names =
                    (parent.getNodeName() + " " + element.getNodeName()).toLowerCase(Locale.ROOT);
            found.add(
                    new Value(
                            text(element),
                            SOURCE_ELEMENT_NAME_PARTS.stream().anyMatch(names::contains)));
            if (parent.getNodeName().equals("includes")) {
                var base = childText(parent.getParentNode(), "directory");
                found.add(new Value((base.isEmpty() ? "." : base) + "/" + text(element), false));
            }
        }
        return Stream.concat(found.stream(), children(element).flatMap(Pom::possibleInputValues));
    }

    private static Stream<Node> children(Node element) {
        return Stream.iterate(element.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(node -> node.getNodeType() == Node.ELEMENT_NODE);
    }

    /// The text of a child element; empty if there is none.
    private static String childText(Node element, String name) {
        return children(element)
                .filter(it -> it.getNodeName().equals(name))
                .map(Pom::text)
                .findFirst()
                .orElse("");
    }

    private static String text(Node element) {
        return element.getTextContent().strip();
    }

    /// Whether the POM declares a dependency or plugin, in any profile.
    boolean hasDependencyOrPlugin(String artifact) {
        return selectTexts("//dependency/artifactId | //plugin/artifactId").contains(artifact);
    }

    boolean runsYarn() {
        return selectTexts("//plugin//goal").contains("yarn");
    }

    /// The first profile with a dependency, if the project lacks it without that profile.
    Optional<String> profileAddingDependency(String artifact) {
        var dependency =
                "dependencies/dependency[artifactId='%s' and not(scope='test')]"
                        .formatted(artifact);
        return selectTexts("/project[not(%1$s)]/profiles/profile[%1$s]/id".formatted(dependency))
                .stream()
                .findFirst();
    }

    /// The Java version that the POM's properties specify.
    Optional<Integer> javaVersion() {
        return selectTexts(
                        "/project/properties/*[name()='maven.compiler.release' or"
                                + " name()='java.version' or name()='jdk.version' or"
                                + " name()='maven.compiler.target']")
                .stream()
                .map(it -> it.startsWith("1.") ? it.substring(2) : it)
                .filter(it -> it.matches("[0-9]{1,2}"))
                .map(Integer::valueOf)
                .findFirst();
    }

    /// The main class that a property or a plugin names. The exec plugin's executions run tools of
    /// the build.
    Optional<String> mainClass() {
        return selectTexts(
                        "/project/properties/*[name()='start-class' or name()='exec.mainClass'] |"
                                + " /project/build/plugins/plugin/configuration//mainClass |"
                                + " /project/build/plugins/plugin[artifactId!='exec-maven-plugin']"
                                + "/executions//mainClass")
                .stream()
                .filter(name -> !name.contains("${"))
                .findFirst();
    }

    private Stream<Path> selectPaths(String expression) {
        return selectTexts(expression).stream()
                .map(path -> path.replace("${project.basedir}", ".").replace("${basedir}", "."))
                .filter(path -> !path.contains("${"))
                .map(path -> directory.resolve(path).normalize());
    }

    private List<String> selectTexts(String expression) {
        return selectNodes(expression).stream()
                .map(Pom::text)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private List<Node> selectNodes(String expression) {
        return document.isEmpty()
                ? List.of()
                : xpathCache.computeIfAbsent(expression, this::evaluateXPath);
    }

    private List<Node> evaluateXPath(String expression) {
        try {
            var nodes =
                    (NodeList)
                            xpath.evaluate(
                                    expression, document.orElseThrow(), XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item).toList();
        } catch (XPathExpressionException e) {
            throw new IllegalStateException(e);
        }
    }
}
