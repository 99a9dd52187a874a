package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;

/// A SAX handler that reads the `property` elements of Hadoop and Hazelcast XML configuration
/// files. Follows XInclude and Hazelcast's `import`; never loads external entities or DTDs.
final class XmlConfig extends DefaultHandler {
    private static final String PROPERTY = "property";
    private static final String VALUE = "value";
    private static final Set<String> FIELDS = Set.of("name", VALUE, "final");

    private final ConfigFile file;
    private final List<ConfigEntry> entries;

    /// The names that Hadoop does not let later properties override.
    private final Set<String> finalProperties;

    private final Map<String, String> fields = new HashMap<>();
    private final StringBuilder text = new StringBuilder();
    private Locator locator;
    private Place valuePlace;
    private int depth;
    private boolean isWrapped;

    /// The depth of the element whose content is ignored; 0 if there is none.
    private int skippedElementDepth;

    /// A pending XInclude of a missing file; cleared if the element has a fallback.
    private Runnable missingInclude;

    private XmlConfig(ConfigFile file, List<ConfigEntry> entries, Set<String> finalProperties) {
        this.file = file;
        this.entries = entries;
        this.finalProperties = finalProperties;
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var reader = new XmlConfig(file, new ArrayList<>(), new HashSet<>());
        reader.parse();
        return reader.entries;
    }

    /// The file name in a Hazelcast resource or an XInclude, without its scheme.
    static String fileName(String resource) {
        for (var scheme : List.of("classpath:", "file://", "file:")) {
            if (resource.startsWith(scheme)) {
                return resource.substring(scheme.length());
            }
        }
        return resource;
    }

    private void parse() {
        try {
            var factory = SAXParserFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
            factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            factory.setFeature(
                    "http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            var parser = factory.newSAXParser();
            parser.setProperty("http://apache.org/xml/properties/locale", Locale.ROOT);
            parser.parse(new InputSource(new StringReader(document())), this);
        } catch (SAXParseException e) {
            throw new ConfigException(
                    file.place(Math.min(e.getLineNumber(), file.lines().size())),
                    "not valid XML: " + e.getMessage(),
                    e);
        } catch (SAXException | IOException | ParserConfigurationException e) {
            throw new ConfigException(file.place(0), "not valid XML: " + e.getMessage(), e);
        }
    }

    /// The text as one document: an excerpt may have several `property` elements and no root.
    private String document() {
        var whole = file.text();
        if (whole.contains("<!DOCTYPE")) {
            return whole;
        }
        int start = whole.indexOf("<?xml ");
        int end = start < 0 ? -1 : whole.indexOf("?>", start);
        if (end >= 0) {
            var lineBreaks = "\n".repeat((int) whole.substring(start, end).lines().count() - 1);
            whole = whole.substring(0, start) + lineBreaks + whole.substring(end + 2);
        }
        isWrapped = true;
        return "<file>" + whole + "</file>";
    }

    @Override
    public void setDocumentLocator(Locator locator) {
        this.locator = locator;
    }

    @Override
    public void startElement(String uri, String local, String name, Attributes attributes) {
        depth++;
        text.setLength(0);
        if (skippedElementDepth > 0) {
            return;
        }
        var place = file.place(locator.getLineNumber());
        switch (unprefixed(name)) {
            case PROPERTY -> {
                fields.clear();
                FIELDS.stream()
                        .filter(field -> attributes.getValue(field) != null)
                        .forEach(field -> fields.put(field, attributes.getValue(field)));
                valuePlace = place;
            }
            case VALUE -> valuePlace = place;
            case "include" -> xinclude(attributes.getValue("href"), place);
            case "fallback" -> missingInclude = null;
            case "import" -> {
                if (attributes.getValue("resource") != null) {
                    include(attributes.getValue("resource"), place);
                }
            }
            case "configuration", "file", "name", "final", "description" -> {}
            default -> entries.add(new ConfigEntry(unprefixed(name), "", place));
        }
    }

    private void xinclude(String href, Place place) {
        if (href == null) {
            return;
        }
        if (file.canInclude(fileName(href), place)) {
            include(href, place);
            skippedElementDepth = depth;
        } else {
            missingInclude = () -> include(href, place);
        }
    }

    private void include(String resource, Place place) {
        new XmlConfig(file.include(fileName(resource), place), entries, finalProperties).parse();
    }

    @Override
    public void characters(char[] characters, int start, int length) {
        if (isWrapped && depth == 1 && !new String(characters, start, length).isBlank()) {
            throw new ConfigException(
                    file.place(locator.getLineNumber()), "not valid XML: text outside any element");
        }
        text.append(characters, start, length);
    }

    @Override
    public void endElement(String uri, String local, String name) {
        var element = unprefixed(name);
        if (skippedElementDepth > 0) {
            skippedElementDepth = skippedElementDepth == depth ? 0 : skippedElementDepth;
        } else if (FIELDS.contains(element)) {
            fields.put(element, text.toString().strip());
        } else if (element.equals(PROPERTY)) {
            addProperty();
        } else if (element.equals("include") && missingInclude != null) {
            missingInclude.run();
        }
        depth--;
        text.setLength(0);
    }

    private void addProperty() {
        var name = fields.get("name");
        if (name != null && !finalProperties.contains(name)) {
            entries.add(
                    new ConfigEntry(name, fields.getOrDefault(VALUE, text.toString()), valuePlace));
            if ("true".equals(fields.get("final"))) {
                finalProperties.add(name);
            }
        }
        fields.clear();
    }

    @Override
    public void skippedEntity(String name) {
        throw new ConfigException(
                file.place(locator.getLineNumber()),
                "the external entity '%s' is not read; use XInclude, or copy its text here"
                        .formatted(name));
    }

    private static String unprefixed(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
