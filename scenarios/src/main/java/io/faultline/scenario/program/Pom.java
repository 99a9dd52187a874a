package io.faultline.scenario.program;

import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

/// The layout that a Maven POM declares. Dependencies are left to Maven, which also reports a POM
/// that cannot be read.
final class Pom {

    static final String NAME = "pom.xml";

    private final Path directory;
    private final Optional<Document> document;

    Pom(Path directory) {
        this.directory = directory;
        this.document = read(directory.resolve(NAME));
    }

    private static Optional<Document> read(Path file) {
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

    /// Its directory and those of its modules at any depth, without the modules of profiles.
    Set<Path> activeModules() {
        return modules("/project/modules/module | /project/subprojects/subproject");
    }

    /// Its directory and those of its modules at any depth, in any profile.
    Set<Path> allModules() {
        return modules("//modules/module | //subprojects/subproject");
    }

    private Set<Path> modules(String expression) {
        var found = new LinkedHashSet<Path>();
        addModules(expression, found);
        return found;
    }

    private void addModules(String expression, Set<Path> found) {
        if (found.add(directory)) {
            paths(expression)
                    .map(module -> Files.isRegularFile(module) ? module.getParent() : module)
                    .forEach(module -> new Pom(module).addModules(expression, found));
        }
    }

    /// Its parent POM, and the source and resource directories that it declares.
    Stream<Path> sources() {
        var parents =
                Stream.concat(
                        paths("/project/parent/relativePath"),
                        texts("/project/parent[not(relativePath)]").stream()
                                .map(_ -> directory.resolve("..").normalize()));
        return Stream.concat(
                parents.map(parent -> Files.isDirectory(parent) ? parent.resolve(NAME) : parent),
                paths("//sourceDirectory | //resource/directory | //sources/source"));
    }

    /// The main class that a property or a plugin names. The exec plugin's executions run tools of
    /// the build.
    Optional<String> mainClass() {
        return texts(
                        "/project/properties/*[name()='start-class' or name()='exec.mainClass'] |"
                                + " /project/build/plugins/plugin/configuration//mainClass |"
                                + " /project/build/plugins/plugin[artifactId!='exec-maven-plugin']"
                                + "/executions//mainClass")
                .stream()
                .filter(name -> !name.contains("${"))
                .findFirst();
    }

    private Stream<Path> paths(String expression) {
        return texts(expression).stream()
                .map(path -> path.replace("${project.basedir}", ".").replace("${basedir}", "."))
                .filter(path -> !path.contains("${"))
                .map(path -> directory.resolve(path).normalize());
    }

    private List<String> texts(String expression) {
        if (document.isEmpty()) {
            return List.of();
        }
        try {
            var nodes =
                    (NodeList)
                            XPathFactory.newDefaultInstance()
                                    .newXPath()
                                    .evaluate(expression, document.get(), XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> nodes.item(i).getTextContent().strip())
                    .filter(text -> !text.isEmpty())
                    .toList();
        } catch (XPathExpressionException e) {
            throw new IllegalStateException(e);
        }
    }
}
