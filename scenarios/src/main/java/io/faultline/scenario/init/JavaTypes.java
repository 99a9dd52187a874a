package io.faultline.scenario.init;

import io.faultline.scenario.init.JsonType.Kind;
import io.faultline.scenario.init.JsonType.Use;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Signature;
import java.lang.reflect.AccessFlag;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Derives the JSON structure ([JsonType]) of a service's request and response classes from their
/// fields, and from the annotations of Jackson, Bean Validation and JPA.
record JavaTypes(ProjectClasses classes) {

    private static final Set<String> COLLECTION_TYPES =
            Set.of(
                    "List",
                    "Set",
                    "SortedSet",
                    "Collection",
                    "Iterable",
                    "ArrayList",
                    "Stream",
                    "Flux",
                    "Multi",
                    "Flow",
                    "Flowable",
                    "Publisher");
    private static final Set<String> PAGINATION_TYPES = Set.of("Page", "Slice", "PagedModel");
    private static final Set<String> WRAPPER_TYPES =
            Set.of(
                    "ResponseEntity",
                    "HttpEntity",
                    "HttpResponse",
                    "MutableHttpResponse",
                    "RestResponse",
                    "Optional",
                    "JsonNullable",
                    "Mono",
                    "Uni",
                    "Single",
                    "CompletableFuture",
                    "CompletionStage",
                    "Continuation");
    private static final Set<String> NUMBER_TYPES =
            Set.of("Integer", "Long", "Short", "Double", "Float", "BigDecimal", "BigInteger");

    JsonType of(Signature type) {
        return of(type, 0);
    }

    private JsonType of(Signature type, int depth) {
        return switch (type) {
            case Signature.BaseTypeSig base ->
                    switch (base.baseType()) {
                        case 'V' -> JsonType.UNKNOWN;
                        case 'Z' -> JsonType.of(Kind.BOOLEAN);
                        default -> JsonType.of(Kind.NUMBER).withConstraint("use", Use.REQUIRED);
                    };
            case Signature.ArrayTypeSig array ->
                    JsonType.arrayOf(of(array.componentSignature(), depth + 1));
            case Signature.ClassTypeSig named when depth <= JsonType.MAX_DEPTH -> of(named, depth);
            default -> JsonType.UNKNOWN;
        };
    }

    private JsonType of(Signature.ClassTypeSig type, int depth) {
        var name = type.classDesc().displayName();
        var argument = ProjectClasses.typeArguments(type).stream().findFirst();
        if (argument.isPresent() && WRAPPER_TYPES.contains(name)) {
            return of(argument.get(), depth);
        }
        if (COLLECTION_TYPES.contains(name)
                || argument.isPresent() && PAGINATION_TYPES.contains(name)) {
            var array =
                    JsonType.arrayOf(
                            argument.map(it -> of(it, depth + 1)).orElse(JsonType.UNKNOWN));
            return PAGINATION_TYPES.contains(name)
                    ? JsonType.objectOf(Map.of("content", array))
                    : array;
        }
        return switch (name) {
            case "String" -> JsonType.of(Kind.TEXT);
            case "Boolean" -> JsonType.of(Kind.BOOLEAN);
            case "UUID" -> JsonType.ofFormat("uuid");
            case "LocalDate" -> JsonType.ofFormat("date");
            case "LocalDateTime" -> JsonType.ofFormat("date-time-local");
            case "Instant", "OffsetDateTime", "ZonedDateTime", "Date" ->
                    JsonType.ofFormat("date-time");
            default -> NUMBER_TYPES.contains(name) ? JsonType.of(Kind.NUMBER) : bean(type, depth);
        };
    }

    private JsonType bean(Signature.ClassTypeSig type, int depth) {
        var hierarchy = classes.hierarchy(type);
        if (!hierarchy.isEmpty() && hierarchy.getFirst().type().flags().has(AccessFlag.ENUM)) {
            return hierarchy.getFirst().type().fields().stream()
                    .filter(it -> it.flags().has(AccessFlag.ENUM))
                    .findFirst()
                    .map(it -> JsonType.ofFixedValue(it.fieldName().stringValue()))
                    .orElse(JsonType.UNKNOWN);
        }
        var fields = new LinkedHashMap<String, JsonType>();
        for (var owner : hierarchy.reversed()) {
            for (var field : owner.type().fields()) {
                var name = field.fieldName().stringValue();
                var annotations = annotations(owner.type(), field);
                if (!field.flags().has(AccessFlag.STATIC)
                        && !field.flags().has(AccessFlag.TRANSIENT)
                        && !name.contains("$")
                        && !annotations.has("JsonIgnore", "JsonbTransient")) {
                    var declared =
                            field.findAttribute(Attributes.signature())
                                    .map(it -> it.asTypeSignature())
                                    .orElse(Signature.of(field.fieldTypeSymbol()));
                    fields.put(
                            annotations
                                    .named("JsonProperty", "JsonbProperty")
                                    .text("value")
                                    .filter(it -> !it.isEmpty())
                                    .orElse(name),
                            applyConstraints(
                                    name, of(owner.resolve(declared), depth + 1), annotations));
                }
            }
        }
        return fields.isEmpty() ? JsonType.UNKNOWN : JsonType.objectOf(fields);
    }

    /// The annotations of a field and of its getter.
    private static Annotations annotations(ClassModel owner, FieldModel field) {
        var name = field.fieldName().stringValue();
        return owner.methods().stream()
                .filter(it ->
                        it.methodName().equalsString(name)
                                || it.methodName().stringValue().equalsIgnoreCase("get" + name))
                .map(Annotations::of)
                .reduce(Annotations.of(field), Annotations::concat);
    }

    private static JsonType applyConstraints(String name, JsonType plain, Annotations annotations) {
        boolean isEmail =
                annotations.has("Email")
                        || plain.kind() == Kind.TEXT
                                && name.toLowerCase(Locale.ROOT).endsWith("email");
        var type = isEmail ? JsonType.ofFormat("email") : plain;
        var min =
                annotations
                        .named("Size", "Length")
                        .text("min")
                        .or(() -> annotations.named("Min").text("value"));
        var max =
                annotations
                        .named("Size", "Length")
                        .text("max")
                        .or(() -> annotations.named("Max").text("value"))
                        .or(() -> annotations.named("Column").text("length"));
        return type.withConstraint("min", min.map(Long::valueOf).orElse(0L))
                .withConstraint("max", max.map(Long::valueOf).orElse(Long.MAX_VALUE))
                .withConstraint(
                        "pattern",
                        annotations.named("Pattern").text("regexp").or(type.constraints()::pattern))
                .withConstraint(
                        "use", fieldUse(name, annotations).orElse(type.constraints().use()));
    }

    /// A generated primary key that is sent anyway turns an insert into an update.
    private static Optional<Use> fieldUse(String name, Annotations annotations) {
        if (annotations.has(
                "GeneratedValue",
                "AutoPopulated",
                "UuidGenerator",
                "Version",
                "CreatedDate",
                "LastModifiedDate",
                "CreationTimestamp",
                "UpdateTimestamp",
                "DateCreated",
                "DateUpdated",
                "Null")) {
            return Optional.of(Use.GENERATED);
        }
        if (annotations.in(List.of("jakarta.persistence", "javax.persistence")).has("Id")
                || annotations.named("Column").text("unique").equals(Optional.of("true"))) {
            return Optional.of(Use.UNIQUE);
        }
        if (annotations.has("NotNull", "NotBlank", "NotEmpty", "NonNull")
                || annotations
                        .named("Column", "JoinColumn")
                        .text("nullable")
                        .equals(Optional.of("false"))) {
            return Optional.of(Use.REQUIRED);
        }
        return Optional.of(Use.GENERATED).filter(_ -> name.equals("id"));
    }
}
