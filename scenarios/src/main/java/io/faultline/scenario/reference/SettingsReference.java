package io.faultline.scenario.reference;

import static io.faultline.scenario.format.Component.argument;
import static io.faultline.scenario.format.Component.raw;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Definition;
import io.faultline.model.Door;
import io.faultline.model.Kind;
import io.faultline.scenario.format.Bare;
import io.faultline.scenario.format.Component;
import io.faultline.scenario.format.Keyed;
import io.faultline.scenario.format.Names;
import io.faultline.scenario.format.Pattern;
import io.faultline.scenario.format.Scalars;
import io.faultline.scenario.format.SettingRange;
import io.faultline.scenario.format.Syntaxes;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates the reference documentation of scenario settings, by reflection on the types that
/// `Binder` accepts. Each record gets a section with a table of its settings, and each sealed
/// family gets a section that lists its kinds.
public final class SettingsReference {

    private static final List<String> COLUMNS =
            List.of("Setting", "Type", "Default", "Range", "Meaning");

    /// A description that ends with its default: `…; default: none` or `… (default: none)`.
    private static final java.util.regex.Pattern TRAILING_DEFAULT =
            java.util.regex.Pattern.compile(
                    "(?s)(.*)(?:[;.,] [Dd]efault: (.*)| \\(default: (.*)\\))");

    /// Where a type is described.
    private record Place(String page, String title, String path) {
        String linkFromPage(String from) {
            return (page.equals(from) ? "" : page + ".md") + "#" + ReferenceSection.anchor(title);
        }
    }

    private final SequencedMap<Class<?>, Place> locationByType = new LinkedHashMap<>();
    private final Map<Class<?>, String> pageByType;

    /// @param pageByType for types that occur at several paths, the path at which each is
    ///   documented
    public SettingsReference(Map<Class<?>, String> pageByType) {
        this.pageByType = pageByType;
    }

    /// Adds a type, and all types within it that are not documented yet.
    ///
    /// @param page the documentation page
    /// @param path the type's path in a file, such as `topology`; empty for the whole file
    public SettingsReference withType(String page, String path, Class<?> type) {
        assignLocation(page, path, type, path.isEmpty() ? page : path);
        return this;
    }

    /// A page that has only the sections of its settings.
    public ReferencePage page(String name, String description) {
        return new ReferencePage(name, description, () -> sectionsOf(name));
    }

    /// The sections of a page.
    public List<ReferenceSection> sectionsOf(String page) {
        return locationByType.entrySet().stream()
                .filter(entry -> entry.getValue().page().equals(page))
                .map(entry -> buildSection(entry.getKey(), entry.getValue()))
                .toList();
    }

    private void assignLocation(String page, String path, Type type, String title) {
        var raw = raw(type);
        if (raw == Optional.class || raw == List.class || raw == Map.class) {
            assignLocation(page, path, argument(type), title);
        } else if (!isDescribedElsewhere(raw) && pageByType.getOrDefault(raw, path).equals(path)) {
            if (raw.isAnnotationPresent(Bare.class)) {
                assignLocation(page, path, Component.of(raw).getFirst().type(), title);
            } else if (raw.isRecord()) {
                locationByType.put(raw, new Place(page, title, path));
                Component.of(raw).forEach(part -> assignComponentLocation(page, path, part));
            } else {
                assignFamilyLocation(page, path, raw, title, false);
            }
        }
    }

    private boolean isDescribedElsewhere(Class<?> type) {
        return Scalars.isScalar(type)
                || type == Pattern.class
                || type.isAnnotationPresent(Door.class)
                || locationByType.containsKey(type);
    }

    private void assignComponentLocation(String page, String path, Component part) {
        if (part.isInline()) {
            var family = raw(part.type());
            if (!isDescribedElsewhere(family)) {
                assignFamilyLocation(page, path, family, "kinds of " + part.family(), true);
            }
        } else {
            var name = part.hasOthers() ? "NAME" : part.name();
            var below = path.isEmpty() ? name : path + "." + name;
            assignLocation(page, below, part.type(), below);
        }
    }

    /// @param isKeyed whether the names of its kinds are keys, and not values of `kind`
    private void assignFamilyLocation(
            String page, String path, Class<?> family, String title, boolean isKeyed) {
        var kinds = Names.kinds(family);
        if (!locationByType.keySet().containsAll(kinds.values())) {
            locationByType.put(family, new Place(page, title, path));
        }
        kinds.forEach((name, kind) -> {
            if (Component.of(kind).isEmpty()) {
                return;
            }
            assignLocation(page, isKeyed ? path + "." + name : path, kind, name);
        });
    }

    private ReferenceSection buildSection(Class<?> type, Place place) {
        return type.isRecord()
                ? new ReferenceSection(
                        place.title(),
                        place.path(),
                        "",
                        COLUMNS,
                        Component.of(type).stream()
                                .flatMap(part -> settingRows(type, part, place.page()))
                                .toList())
                : new ReferenceSection(
                        place.title(),
                        place.path(),
                        "",
                        List.of("Kind", "Meaning"),
                        Names.kinds(type).entrySet().stream()
                                .map(kind -> kindRow(kind.getKey(), kind.getValue(), place.page()))
                                .toList());
    }

    private List<String> kindRow(String name, Class<?> kind, String page) {
        var place = locationByType.get(kind);
        return List.of(
                place == null
                        ? "`" + name + "`"
                        : "[`" + name + "`](" + place.linkFromPage(page) + ")",
                definitionText(kind));
    }

    /// The definition of a type; empty if it has none.
    public static String definitionText(Class<?> type) {
        var definition = type.getAnnotation(Definition.class);
        return definition == null ? "" : definition.value();
    }

    private Stream<List<String>> settingRows(Class<?> type, Component part, String page) {
        if (part.isInline()) {
            return Stream.of(
                    List.of(
                            "`" + part.family().toUpperCase(Locale.ROOT) + "`",
                            describeType(part.type(), page),
                            "required",
                            "",
                            "one " + part.family() + ", with its name as the key"));
        }
        var said = TRAILING_DEFAULT.matcher(part.description());
        boolean saysWhatElse = part.byDefault().isEmpty() && said.matches();
        var byDefault =
                !part.byDefault().isEmpty()
                        ? "`" + part.byDefault() + "`"
                        : saysWhatElse
                                ? said.group(2) == null ? said.group(3) : said.group(2)
                                : implicitDefault(part);
        var meaning = saysWhatElse ? said.group(1) : part.description();
        return Stream.of(
                List.of(
                        "`" + settingKey(type, part) + "`",
                        describeType(part.type(), page)
                                + (part.mayBeUnlimited() ? " or `unlimited`" : ""),
                        byDefault,
                        SettingRange.describeRange(type, part),
                        meaning + describeEnumConstants(part.type())));
    }

    /// The default to show if none is declared. An optional setting's description gives its own.
    private static String implicitDefault(Component part) {
        return !part.mayBeAbsent() ? "required" : raw(part.type()) == Optional.class ? "" : "none";
    }

    /// The key of a setting; in upper case if the user chooses the key.
    private static String settingKey(Class<?> type, Component part) {
        boolean isKey =
                type.isAnnotationPresent(Keyed.class) && part.equals(Component.of(type).getFirst());
        return part.hasOthers()
                ? "NAME"
                : isKey ? part.name().toUpperCase(Locale.ROOT) : part.name();
    }

    /// The text of the Type column.
    private String describeType(Type type, String page) {
        var raw = raw(type);
        if (raw == Optional.class) {
            return describeType(argument(type), page);
        } else if (raw == List.class) {
            return "list: " + describeType(argument(type), page);
        } else if (raw == Map.class) {
            return "by name: " + describeType(argument(type), page);
        } else if (raw == Pattern.class) {
            return "[an observation](events.md)";
        } else if (raw.isEnum()) {
            return Scalars.constants(raw).stream()
                    .map(name -> "`" + name + "`")
                    .collect(Collectors.joining(", "));
        } else if (Scalars.isScalar(raw)) {
            return scalarTypeName(raw);
        } else if (raw.isAnnotationPresent(Door.class)) {
            return "custom class";
        } else if (raw.isAnnotationPresent(Bare.class)) {
            return describeType(Component.of(raw).getFirst().type(), page);
        }
        var place = locationByType.get(raw);
        return place == null
                ? Names.kinds(raw).entrySet().stream()
                        .map(kind -> kindRow(kind.getKey(), kind.getValue(), page).getFirst())
                        .collect(Collectors.joining(", "))
                : "[" + place.title() + "](" + place.linkFromPage(page) + ")";
    }

    private static String scalarTypeName(Class<?> type) {
        return type == Distribution.class
                ? "distribution"
                : Scalars.noun(type).replaceFirst("^an? ", "");
    }

    /// How values are written that are neither texts nor numbers.
    public static ReferenceSection types() {
        return new ReferenceSection(
                "types",
                "The syntax of values. A setting may also refer to an entry of `params` as"
                        + " `$name`.",
                List.of("Type", "Example", "Meaning"),
                Syntaxes.ALL.stream()
                        .map(syntax ->
                                List.of(
                                        scalarTypeName(syntax.type()),
                                        "`" + syntax.example() + "`",
                                        syntax.noun()))
                        .toList());
    }

    /// The definitions of an enum's constants, one per line.
    private static String describeEnumConstants(Type type) {
        var raw = raw(type);
        if (raw == Optional.class || raw == List.class) {
            return describeEnumConstants(argument(type));
        }
        return raw.isEnum() ? constantDefinitions(raw) : "";
    }

    private static String constantDefinitions(Class<?> choices) {
        var lines = new ArrayList<String>();
        for (var constant : choices.getEnumConstants()) {
            var meaning = definitionText((Enum<?>) constant);
            if (!meaning.isEmpty()) {
                lines.add("\n`" + Kind.name((Enum<?>) constant) + "`: " + meaning);
            }
        }
        return String.join("", lines);
    }

    /// The definition of a constant; empty if it has none.
    public static String definitionText(Enum<?> constant) {
        try {
            var definition =
                    constant.getDeclaringClass()
                            .getField(constant.name())
                            .getAnnotation(Definition.class);
            return definition == null ? "" : definition.value();
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }
}
