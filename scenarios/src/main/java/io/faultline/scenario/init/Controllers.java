package io.faultline.scenario.init;

import java.io.IOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodSignature;
import java.lang.classfile.Signature;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the Spring and JAX-RS annotations of a project's classes, without loading them.
final class Controllers {

    private static final List<String> PACKAGES =
            List.of("org.springframework.web.bind.annotation", "jakarta.ws.rs", "javax.ws.rs");

    /// By internal name.
    private final SortedMap<String, ClassModel> classes = new TreeMap<>();

    Controllers(List<Path> outputs) throws IOException {
        for (var output : outputs) {
            try (var files = Files.walk(output)) {
                for (var file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                    var type = ClassFile.of().parse(file);
                    classes.put(type.thisClass().asInternalName(), type);
                }
            }
        }
    }

    /// The GET and POST routes without path variables. An interface is taken for a client.
    List<HttpRoute> routes() {
        return classes.values().stream()
                .filter(type -> !type.flags().has(AccessFlag.INTERFACE))
                .flatMap(type -> type.methods().stream().flatMap(it -> route(type, it).stream()))
                .filter(route -> !route.path().contains("{") && !route.path().contains("*"))
                .toList();
    }

    /// The fields of one of the project's classes, with their types; empty for any other type.
    Map<String, Signature> fields(Signature type) {
        var fields = new LinkedHashMap<String, Signature>();
        if (type instanceof Signature.ClassTypeSig named) {
            var descriptor = named.classDesc().descriptorString();
            Stream.ofNullable(classes.get(descriptor.substring(1, descriptor.length() - 1)))
                    .flatMap(model -> model.fields().stream())
                    .filter(field -> !field.flags().has(AccessFlag.STATIC))
                    .forEach(field ->
                            fields.put(
                                    field.fieldName().stringValue(),
                                    field.findAttribute(Attributes.signature())
                                            .map(it -> it.asTypeSignature())
                                            .orElse(Signature.of(field.fieldTypeSymbol()))));
        }
        return fields;
    }

    private static Optional<HttpRoute> route(ClassModel type, MethodModel method) {
        var annotations = annotations(method);
        var verb = annotations.stream().flatMap(it -> verb(it).stream()).findFirst();
        if (verb.isEmpty()) {
            return Optional.empty();
        }
        var signature =
                method.findAttribute(Attributes.signature())
                        .map(it -> it.asMethodSignature())
                        .orElse(MethodSignature.of(method.methodTypeSymbol()));
        boolean isJaxRs = find(annotations, verb.get()).isPresent();
        var headers = new ArrayList<String>();
        var parameters = new ArrayList<String>();
        var body = Optional.<Signature>empty();
        for (int i = 0; i < signature.arguments().size(); i++) {
            var own = parameterAnnotations(method, i);
            var declared = parameterName(method, i);
            find(own, "RequestHeader", "HeaderParam")
                    .flatMap(it -> name(it).or(() -> declared))
                    .ifPresent(headers::add);
            find(own, "RequestParam")
                    .filter(Controllers::isRequired)
                    .flatMap(it -> name(it).or(() -> declared))
                    .ifPresent(parameters::add);
            if (isJaxRs ? own.isEmpty() : find(own, "RequestBody").isPresent()) {
                body = Optional.of(signature.arguments().get(i));
            }
        }
        var path =
                Stream.of(annotations(type), annotations)
                        .flatMap(it -> path(it).stream())
                        .flatMap(it -> Stream.of(it.split("/")))
                        .filter(segment -> !segment.isEmpty())
                        .collect(Collectors.joining("/", "/", ""));
        return Optional.of(
                new HttpRoute(verb.get(), path, headers, parameters, body, signature.result()));
    }

    private static Optional<String> verb(Annotation annotation) {
        return switch (annotation.classSymbol().displayName()) {
            case "GetMapping", "GET" -> Optional.of("GET");
            case "PostMapping", "POST" -> Optional.of("POST");
            case "RequestMapping" ->
                    text(annotation, "method").filter(List.of("GET", "POST")::contains);
            default -> Optional.empty();
        };
    }

    private static Optional<String> path(List<Annotation> annotations) {
        return find(annotations, "GetMapping", "PostMapping", "RequestMapping", "Path")
                .flatMap(it -> text(it, "value").or(() -> text(it, "path")));
    }

    private static Optional<String> name(Annotation annotation) {
        return text(annotation, "value").or(() -> text(annotation, "name"));
    }

    private static boolean isRequired(Annotation parameter) {
        return text(parameter, "defaultValue").isEmpty()
                && !text(parameter, "required").equals(Optional.of("false"));
    }

    private static Optional<Annotation> find(List<Annotation> annotations, String... names) {
        return annotations.stream()
                .filter(it -> List.of(names).contains(it.classSymbol().displayName()))
                .findFirst();
    }

    private static Optional<String> text(Annotation annotation, String element) {
        return annotation.elements().stream()
                .filter(it -> it.name().equalsString(element))
                .findFirst()
                .flatMap(it -> text(it.value()));
    }

    private static Optional<String> text(AnnotationValue value) {
        return switch (value) {
            case AnnotationValue.OfString it -> Optional.of(it.stringValue());
            case AnnotationValue.OfBoolean it -> Optional.of("" + it.booleanValue());
            case AnnotationValue.OfEnum it -> Optional.of(it.constantName().stringValue());
            case AnnotationValue.OfArray it ->
                    it.values().stream().findFirst().flatMap(Controllers::text);
            default -> Optional.empty();
        };
    }

    private static List<Annotation> annotations(AttributedElement element) {
        return ofHttp(
                element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                        .flatMap(it -> it.annotations().stream()));
    }

    private static List<Annotation> parameterAnnotations(MethodModel method, int index) {
        return ofHttp(
                method.findAttribute(Attributes.runtimeVisibleParameterAnnotations()).stream()
                        .flatMap(it -> it.parameterAnnotations().stream().skip(index).limit(1))
                        .flatMap(List::stream));
    }

    private static List<Annotation> ofHttp(Stream<Annotation> annotations) {
        return annotations
                .filter(it ->
                        PACKAGES.stream().anyMatch(it.classSymbol().packageName()::startsWith))
                .toList();
    }

    private static Optional<String> parameterName(MethodModel method, int index) {
        return method.findAttribute(Attributes.methodParameters())
                .flatMap(it -> it.parameters().stream().skip(index).findFirst())
                .flatMap(it -> it.name())
                .map(it -> it.stringValue());
    }
}
