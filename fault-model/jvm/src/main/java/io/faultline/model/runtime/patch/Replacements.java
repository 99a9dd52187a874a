package io.faultline.model.runtime.patch;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attribute;
import java.lang.classfile.AttributeMapper;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.RuntimeInvisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The JDK patcher's index of which JDK methods, fields and classes are replaced, and by what.
///
/// It is built from the `@InPlaceOf`, `@AddedTo` and `@OwnField` annotations in the [added
/// classes][AddedClasses]. If several replacements apply to a caller, the one with the narrowest
/// scope wins.
public final class Replacements {

    /// The caller name that stands for all application classes.
    public static final String APPLICATION_CALLER = "programs";

    private static final String MATH_CLASS_NAME = "java/lang/Math";
    private static final String IN_PLACE_OF_ANNOTATION = "Lio/faultline/jdk/InPlaceOf;";
    private static final String ADDED_TO_ANNOTATION = "Lio/faultline/jdk/AddedTo;";
    private static final String OWN_FIELD_ANNOTATION = "Lio/faultline/jdk/OwnField;";
    private static final String OWN_FIELDS_ANNOTATION = "io/faultline/jdk/OwnFields";

    /// The methods of `Math` whose results vary between processors. Programs use `StrictMath`.
    private static final Pattern INEXACT_MATH_METHODS =
            Pattern.compile("a?(sin|cos|tan)h?|atan2|cbrt|exp|expm1|hypot|log|log10|log1p|pow");

    private final Map<String, List<Replacement>> replacementsByMember = new HashMap<>();
    private final Map<String, Set<String>> ownersByMember = new HashMap<>();
    private final Map<String, List<Replacement>> replacementsByClass = new HashMap<>();

    /// The methods to add to JDK classes, by class name.
    private final Map<String, List<Replacement>> addedMethods = new HashMap<>();

    /// The full names of the static fields annotated with `@OwnField`.
    private final List<String> annotatedPerProcessFields;

    private final PerProcessStatics perProcessStatics;

    /// The replacement of one member or class.
    ///
    /// @param replacedName a human-readable name of the original
    /// @param in the name prefix of the calling classes to which it applies; empty for all
    /// @param except the calling classes to which it does not apply
    /// @param forPrograms whether only threads of programs call it
    record Replacement(
            String replacedName,
            String in,
            List<String> except,
            boolean forPrograms,
            ClassDesc owner,
            String name,
            MethodTypeDesc type) {

        private boolean appliesTo(String caller) {
            return (in.isEmpty() || isInScope(caller, in))
                    && except.stream().noneMatch(place -> isInScope(caller, place));
        }

        private static boolean isInScope(String caller, String place) {
            return caller.equals(place)
                    || caller.startsWith(place)
                            && (place.endsWith(".") || caller.charAt(place.length()) == '$');
        }
    }

    private record Place(
            String type, String member, String in, List<String> except, boolean forPrograms) {}

    /// Creates the index for rewriting application classes.
    public Replacements(Map<String, byte[]> added) {
        this(added, field -> field.owner().asInternalName());
    }

    /// @param declaringClass resolves a reference to a field, which may name a subclass
    Replacements(Map<String, byte[]> added, Function<FieldRefEntry, String> declaringClass) {
        annotatedPerProcessFields =
                ClassFile.of().parse(added.get(OWN_FIELDS_ANNOTATION)).methods().stream()
                        .flatMap(method ->
                                annotations(
                                        method,
                                        Attributes.runtimeVisibleAnnotations(),
                                        RuntimeVisibleAnnotationsAttribute::annotations,
                                        OWN_FIELD_ANNOTATION))
                        .map(it -> stringValueOrEmpty(it.elements().getFirst().value()))
                        .sorted()
                        .toList();
        perProcessStatics = new PerProcessStatics(annotatedPerProcessFields, declaringClass);
        for (var bytes : added.values()) {
            var type = ClassFile.of().parse(bytes);
            annotatedTargets(type).forEach(place -> add(type, place));
            for (var method : type.methods()) {
                annotatedTargets(method).forEach(place -> add(type, method, place));
                annotations(
                                method,
                                Attributes.runtimeInvisibleAnnotations(),
                                RuntimeInvisibleAnnotationsAttribute::annotations,
                                ADDED_TO_ANNOTATION)
                        .forEach(it -> add(type, method, it));
            }
        }
    }

    private void add(ClassModel type, MethodModel method, Annotation addedTo) {
        var to = (AnnotationValue.OfClass) addedTo.elements().getFirst().value();
        addedMethods
                .computeIfAbsent(internalName(to.classSymbol()), _ -> new ArrayList<>())
                .add(
                        new Replacement(
                                "",
                                "",
                                List.of(),
                                false,
                                type.thisClass().asSymbol(),
                                method.methodName().stringValue(),
                                method.methodTypeSymbol()));
    }

    private void add(ClassModel type, Place place) {
        replacementsByClass
                .computeIfAbsent(place.type, _ -> new ArrayList<>())
                .add(
                        new Replacement(
                                "new " + place.type.replace('/', '.') + scopeSuffix(place),
                                place.in,
                                place.except,
                                place.forPrograms,
                                type.thisClass().asSymbol(),
                                "<init>",
                                null));
    }

    private void add(ClassModel type, MethodModel method, Place place) {
        var name = place.member.isEmpty() ? method.methodName().stringValue() : place.member;
        ownersByMember.computeIfAbsent(name, _ -> new TreeSet<>()).add(place.type);
        replacementsByMember
                .computeIfAbsent(place.type + "." + name, _ -> new ArrayList<>())
                .add(
                        new Replacement(
                                place.type.replace('/', '.') + "." + name + scopeSuffix(place),
                                place.in,
                                place.except,
                                place.forPrograms,
                                type.thisClass().asSymbol(),
                                method.methodName().stringValue(),
                                method.methodTypeSymbol()));
    }

    private static String scopeSuffix(Place place) {
        return place.in.isEmpty() ? "" : " in " + place.in;
    }

    private static Stream<Place> annotatedTargets(AttributedElement element) {
        return annotations(
                        element,
                        Attributes.runtimeInvisibleAnnotations(),
                        RuntimeInvisibleAnnotationsAttribute::annotations,
                        IN_PLACE_OF_ANNOTATION)
                .map(Replacements::parseTarget);
    }

    /// Returns the annotations of a type, unwrapping the container of repeated ones.
    private static <A extends Attribute<A>> Stream<Annotation> annotations(
            AttributedElement element,
            AttributeMapper<A> where,
            Function<A, List<Annotation>> all,
            String kind) {
        return element.findAttribute(where).stream()
                .flatMap(it -> all.apply(it).stream())
                .flatMap(annotation ->
                        annotation.className().equalsString(kind)
                                ? Stream.of(annotation)
                                : unwrapRepeated(annotation, kind));
    }

    private static Stream<Annotation> unwrapRepeated(Annotation container, String kind) {
        return container.className().equalsString(kind.replace(";", "$All;"))
                ? ((AnnotationValue.OfArray) container.elements().getFirst().value())
                        .values().stream()
                                .map(it -> ((AnnotationValue.OfAnnotation) it).annotation())
                : Stream.empty();
    }

    private static Place parseTarget(Annotation annotation) {
        var values = new HashMap<String, AnnotationValue>();
        for (AnnotationElement element : annotation.elements()) {
            values.put(element.name().stringValue(), element.value());
        }
        var type = (AnnotationValue.OfClass) values.get("value");
        var except = (AnnotationValue.OfArray) values.get("except");
        return new Place(
                type == null
                        ? stringValueOrEmpty(values.get("type")).replace('.', '/')
                        : internalName(type.classSymbol()),
                stringValueOrEmpty(values.get("member")),
                stringValueOrEmpty(values.get("in")),
                except == null
                        ? List.of()
                        : except.values().stream().map(Replacements::stringValueOrEmpty).toList(),
                values.get("forPrograms") instanceof AnnotationValue.OfBoolean is
                        && is.booleanValue());
    }

    private static String stringValueOrEmpty(AnnotationValue value) {
        return value == null ? "" : ((AnnotationValue.OfString) value).stringValue();
    }

    static String internalName(ClassDesc type) {
        var descriptor = type.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1);
    }

    /// A quick pre-check of whether a member has any replacement.
    boolean hasReplacement(String owner, String member) {
        return replacementsByMember.containsKey(owner + "." + member);
    }

    boolean hasReplacement(String type) {
        return replacementsByClass.containsKey(type);
    }

    /// Returns the replacement of a member.
    ///
    /// @param caller the full name of the calling class, or [#APPLICATION_CALLER]
    /// @param type the type of a static method, of an instance method with the receiver as its
    ///   first parameter, or of a getter for a field
    Optional<Replacement> replacementOf(
            String caller, String owner, String member, MethodTypeDesc type) {
        if (owner.equals(MATH_CLASS_NAME) && INEXACT_MATH_METHODS.matcher(member).matches()) {
            var strict = ClassDesc.of(StrictMath.class.getName());
            return caller.equals(APPLICATION_CALLER)
                    ? Optional.of(
                            new Replacement(
                                    member,
                                    APPLICATION_CALLER,
                                    List.of(),
                                    false,
                                    strict,
                                    member,
                                    type))
                    : Optional.empty();
        }
        return mostSpecific(
                replacementsByMember.getOrDefault(owner + "." + member, List.of()).stream()
                        .filter(it -> isCompatible(it.type, type)),
                caller);
    }

    private static boolean isCompatible(MethodTypeDesc ours, MethodTypeDesc theirs) {
        if (ours.parameterCount() != theirs.parameterCount()
                || !isCompatible(ours.returnType(), theirs.returnType())) {
            return false;
        }
        for (int i = 0; i < ours.parameterCount(); i++) {
            if (!isCompatible(ours.parameterType(i), theirs.parameterType(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isCompatible(ClassDesc ours, ClassDesc theirs) {
        return ours.equals(theirs) || ours.equals(ConstantDescs.CD_Object) && !theirs.isPrimitive();
    }

    /// Returns the class from which a program's class may inherit a redirected method that it
    /// cannot override.
    Optional<ClassDesc> inheritedFrom(String member, MethodTypeDesc type, boolean isStatic) {
        for (var owner : ownersByMember.getOrDefault(member, Set.of())) {
            var declarer = ClassDesc.ofInternalName(owner);
            var full = isStatic ? type : type.insertParameterTypes(0, declarer);
            if (replacementOf(APPLICATION_CALLER, owner, member, full).isPresent()
                    && isInherited(owner, member, type, isStatic)) {
                return Optional.of(declarer);
            }
        }
        return Optional.empty();
    }

    private static boolean isInherited(
            String owner, String member, MethodTypeDesc type, boolean isStatic) {
        try {
            var loader = ClassLoader.getPlatformClassLoader();
            var declarer = Class.forName(owner.replace('/', '.'), false, loader);
            if (Stream.of(declarer.getDeclaredConstructors())
                            .noneMatch(Replacements::isPublicOrProtected)
                    || !Modifier.isPublic(declarer.getModifiers())
                    || Modifier.isFinal(declarer.getModifiers())) {
                return false;
            }
            var signature = MethodType.fromMethodDescriptorString(type.descriptorString(), loader);
            var method = declarer.getDeclaredMethod(member, signature.parameterArray());
            int kind = method.getModifiers() & (Modifier.STATIC | Modifier.FINAL);
            return isPublicOrProtected(method) && kind != 0 && Modifier.isStatic(kind) == isStatic;
        } catch (ReflectiveOperationException | TypeNotPresentException _) {
            return false;
        }
    }

    private static boolean isPublicOrProtected(Executable member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    /// The internal names of the classes that have a redirected member or constructor.
    Set<String> classesWithRedirectedMembers() {
        var owners = new TreeSet<>(replacementsByClass.keySet());
        ownersByMember.values().forEach(owners::addAll);
        owners.add(MATH_CLASS_NAME);
        return owners;
    }

    /// Returns the class to instantiate or extend instead of a JDK class.
    Optional<Replacement> classReplacement(String caller, String type) {
        return mostSpecific(replacementsByClass.getOrDefault(type, List.of()).stream(), caller);
    }

    private static Optional<Replacement> mostSpecific(Stream<Replacement> all, String caller) {
        return all.filter(it -> it.appliesTo(caller))
                .max(Comparator.comparingInt(it -> it.in.length()));
    }

    /// Returns the methods to add to a JDK class.
    List<Replacement> methodsAddedTo(String type) {
        return addedMethods.getOrDefault(type, List.of());
    }

    PerProcessStatics perProcessStatics() {
        return perProcessStatics;
    }

    /// The static fields annotated with `@OwnField`.
    List<String> annotatedPerProcessFields() {
        return annotatedPerProcessFields;
    }

    /// All replacements of members and classes.
    Stream<Replacement> all() {
        return Stream.concat(
                        replacementsByMember.values().stream(),
                        replacementsByClass.values().stream())
                .flatMap(List::stream);
    }
}
