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
    private static final String PROPERTY_ELEMENT = "property";
    private static final String VALUE_ELEMENT = "value";
    private static final Set<String> PROPERTY_FIELD_NAMES = Set.of("name", VALUE_ELEMENT, "final");

    private final ConfigFile file;
    private final List<ConfigEntry> entries;

    /// The names that Hadoop does not let later properties override.
    private final Set<String> finalProperties;

    private final Map<String, String> propertyFields = new HashMap<>();
    private final StringBuilder elementText = new StringBuilder();
    private Locator locator;
    private Place valuePlace;
    private int depth;
    private boolean hasSyntheticRoot;

    /// The depth of the element whose content is ignored; 0 if there is none.
    private int skippedElementDepth;

    /// A pending XInclude of a missing file; cleared if the element has a fallback.
    private Runnable pendingMissingInclude;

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
            parser.parse(new InputSource(new StringReader(textAsSingleDocument())), this);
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
    private String textAsSingleDocument() {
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
        hasSyntheticRoot = true;
        return "<file>" + whole + "</file>";
    }

    @Override
    public void setDocumentLocator(Locator locator) {
        this.locator = locator;
    }

    @Override
    public void startElement(String uri, String local, String name, Attributes attributes) {
        depth++;
        elementText.setLength(0);
        if (skippedElementDepth > 0) {
            return;
        }
        var place = file.place(locator.getLineNumber());
        switch (withoutNamespacePrefix(name)) {
            case PROPERTY_ELEMENT -> {
                propertyFields.clear();
                PROPERTY_FIELD_NAMES.stream()
                        .filter(field -> attributes.getValue(field) != null)
                        .forEach(field -> propertyFields.put(field, attributes.getValue(field)));
                valuePlace = place;
            }
            case VALUE_ELEMENT -> valuePlace = place;
            case "include" -> followXInclude(attributes.getValue("href"), place);
            case "fallback" -> pendingMissingInclude = null;
            case "import" -> {
                if (attributes.getValue("resource") != null) {
                    includeResource(attributes.getValue("resource"), place);
                }
            }
            case "configuration", "file", "name", "final", "description" -> {}
            default -> entries.add(new ConfigEntry(withoutNamespacePrefix(name), "", place));
        }
    }

    private void followXInclude(String href, Place place) {
        if (href == null) {
            return;
        }
        if (file.canInclude(fileName(href), place)) {
            includeResource(href, place);
            skippedElementDepth = depth;
        } else {
            pendingMissingInclude = () -> includeResource(href, place);
        }
    }

    private void includeResource(String resource, Place place) {
        new XmlConfig(file.loadIncluded(fileName(resource), place), entries, finalProperties)
                .parse();
    }

    @Override
    public void characters(char[] characters, int start, int length) {
        if (hasSyntheticRoot && depth == 1 && !new String(characters, start, length).isBlank()) {
            throw new ConfigException(
                    file.place(locator.getLineNumber()), "not valid XML: text outside any element");
        }
        elementText.append(characters, start, length);
    }

    @Override
    public void endElement(String uri, String local, String name) {
        var element = withoutNamespacePrefix(name);
        if (skippedElementDepth > 0) {
            skippedElementDepth = skippedElementDepth == depth ? 0 : skippedElementDepth;
        } else if (PROPERTY_FIELD_NAMES.contains(element)) {
            propertyFields.put(element, elementText.toString().strip());
        } else if (element.equals(PROPERTY_ELEMENT)) {
            addProperty();
        } else if (element.equals("include") && pendingMissingInclude != null) {
            pendingMissingInclude.run();
        }
        depth--;
        elementText.setLength(0);
    }

    private void addProperty() {
        var name = propertyFields.get("name");
        if (name != null && !finalProperties.contains(name)) {
            entries.add(
                    new ConfigEntry(
                            name,
                            propertyFields.getOrDefault(VALUE_ELEMENT, elementText.toString()),
                            valuePlace));
            if ("true".equals(propertyFields.get("final"))) {
                finalProperties.add(name);
            }
        }
        propertyFields.clear();
    }

    @Override
    public void skippedEntity(String name) {
        throw new ConfigException(
                file.place(locator.getLineNumber()),
                "the external entity '%s' is not read; use XInclude, or copy its text here"
                        .formatted(name));
    }

    private static String withoutNamespacePrefix(String name) {
        return name.substring(name.indexOf(':') + 1);
    }
}
