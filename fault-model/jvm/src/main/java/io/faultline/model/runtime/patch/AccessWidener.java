package io.faultline.model.runtime.patch;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Widens access in JDK class files so that the classes [added][AddedClasses] by Faultline can use
/// JDK internals. Referenced private members become package-private, and extended classes and
/// referenced instance fields lose `final`.
///
/// Nothing becomes public, since a program's method could then override it by accident.
final class AccessWidener {

    private final InstalledJdk jdk;

    /// The members to widen in each class, as name and descriptor.
    private final Map<String, Set<String>> membersToWiden = new HashMap<>();

    private final Set<String> extendedClasses = new HashSet<>();
    private final Set<String> missing = new TreeSet<>();

    /// The name prefix of the fields that are added to JDK classes to hold Faultline's state.
    private static final String NEW_FIELD_PREFIX = "faultline";

    private final Map<String, Map<String, FieldRefEntry>> fieldsToAdd = new HashMap<>();

    AccessWidener(InstalledJdk jdk, Map<String, byte[]> added) {
        this.jdk = jdk;
        added.forEach((name, bytes) -> collectReferences(ClassFile.of().parse(bytes), added));
    }

    private void collectReferences(ClassModel type, Map<String, byte[]> added) {
        type.superclass().ifPresent(it -> extendedClasses.add(it.asInternalName()));
        for (var entry : type.constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                collectReferences(member, added);
            }
        }
    }

    private void collectReferences(MemberRefEntry member, Map<String, byte[]> added) {
        var owner = Optional.of(member.owner().asInternalName());
        while (owner.isPresent() && added.containsKey(owner.get())) {
            var type = ClassFile.of().parse(added.get(owner.get()));
            if (declares(type, member) || type.flags().has(AccessFlag.INTERFACE)) {
                return;
            }
            owner = type.superclass().map(ClassEntry::asInternalName);
        }
        if (owner.isEmpty() || owner.get().startsWith("[")) {
            return;
        }
        if (member instanceof FieldRefEntry field
                && field.name().stringValue().startsWith(NEW_FIELD_PREFIX)) {
            fieldsToAdd
                    .computeIfAbsent(owner.get(), _ -> new TreeMap<>())
                    .put(field.name().stringValue(), field);
            membersToWiden.computeIfAbsent(owner.get(), _ -> new HashSet<>());
            return;
        }
        var first = jdk.findBaseClass(owner.get());
        for (var type = first; type.isPresent(); ) {
            if (declares(type.get(), member)) {
                membersToWiden
                        .computeIfAbsent(
                                type.get().thisClass().asInternalName(), _ -> new HashSet<>())
                        .add(nameAndDescriptor(member));
                return;
            }
            type = type.get().superclass().flatMap(it -> jdk.findBaseClass(it.asInternalName()));
        }
        if (first.filter(it -> it.flags().has(AccessFlag.INTERFACE) || isAbstract(it)).isEmpty()) {
            missing.add(owner.get().replace('/', '.') + "." + nameAndDescriptor(member));
        }
    }

    /// Whether the class may inherit the method from an interface.
    private static boolean isAbstract(ClassModel type) {
        return !type.interfaces().isEmpty();
    }

    private static String nameAndDescriptor(MemberRefEntry member) {
        return member.name().stringValue() + member.type().stringValue();
    }

    private static boolean declares(ClassModel type, MemberRefEntry member) {
        return member instanceof FieldRefEntry
                ? type.fields().stream().anyMatch(it -> refersTo(member, it))
                : type.methods().stream().anyMatch(it -> refersTo(member, it));
    }

    private static boolean refersTo(MemberRefEntry member, FieldModel field) {
        return field.fieldName().equals(member.name())
                || field.fieldName().equalsString(member.name().stringValue())
                        && field.fieldType().equalsString(member.type().stringValue());
    }

    private static boolean refersTo(MemberRefEntry member, MethodModel method) {
        return method.methodName().equalsString(member.name().stringValue())
                && method.methodType().equalsString(member.type().stringValue());
    }

    /// The members that the added classes need and this JDK lacks.
    Set<String> missing() {
        return missing;
    }

    /// The internal names of the classes that have to be opened.
    Set<String> classes() {
        return membersToWiden.keySet();
    }

    /// Returns a JDK class with the needed members widened and the new fields added.
    ClassModel open(ClassModel type) {
        var name = type.thisClass().asInternalName();
        var more =
                ClassTransform.endHandler(to -> {
                    for (var field : fieldsToAdd.getOrDefault(name, Map.of()).values()) {
                        to.withField(field.name(), field.type(), it -> it.withFlags(0));
                    }
                });
        ClassTransform opening =
                (to, element) ->
                        open(
                                to,
                                element,
                                extendedClasses.contains(name),
                                membersToWiden.getOrDefault(name, Set.of()));
        return ClassFile.of().parse(ClassFile.of().transformClass(type, opening.andThen(more)));
    }

    /// @param needed the members of the class to widen
    private static void open(
            ClassBuilder to, ClassElement element, boolean isExtended, Set<String> needed) {
        switch (element) {
            case AccessFlags flags when isExtended ->
                    to.withFlags(flags.flagsMask() & ~ClassFile.ACC_FINAL);
            case FieldModel field
                    when needed.contains(
                            field.fieldName().stringValue() + field.fieldType().stringValue()) ->
                    to.transformField(
                            field,
                            (f, e) -> {
                                if (e instanceof AccessFlags flags) {
                                    f.withFlags(widenedFlags(flags));
                                } else {
                                    f.with(e);
                                }
                            });
            case MethodModel method
                    when needed.contains(
                            method.methodName().stringValue()
                                    + method.methodType().stringValue()) ->
                    to.transformMethod(
                            method,
                            (m, e) -> {
                                if (e instanceof AccessFlags flags) {
                                    m.withFlags(withoutPrivate(flags.flagsMask()));
                                } else {
                                    m.with(e);
                                }
                            });
            default -> to.with(element);
        }
    }

    private static int widenedFlags(AccessFlags flags) {
        int visible = withoutPrivate(flags.flagsMask());
        return flags.has(AccessFlag.STATIC) ? visible : visible & ~ClassFile.ACC_FINAL;
    }

    /// Removes `private`, which leaves package access.
    private static int withoutPrivate(int flags) {
        return (flags & ClassFile.ACC_PUBLIC) != 0 ? flags : flags & ~ClassFile.ACC_PRIVATE;
    }
}
