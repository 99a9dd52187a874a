package io.faultline.model.entity;

import java.lang.classfile.MethodModel;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The methods that an entity can reach in other directories and jars than its own. A class there
/// may also have code for the real world, which the entity never calls. A virtual call reaches the
/// classes that reachable code instantiates (rapid type analysis).
final class ReachableMethods {
    private final Predicate<Class<?>> isFollowed;
    private final Deque<Method> pending = new ArrayDeque<>();
    private final Set<Class<?>> instantiated = new LinkedHashSet<>();

    // These are looked up, never iterated.
    private final Map<Class<?>, Declarations> declarations = new HashMap<>();
    private final Map<Class<?>, List<Class<?>>> followedAncestries = new HashMap<>();
    private final Set<MethodModel> reached = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> calledSignatures = new HashSet<>();

    /// @param file the name of its source file
    record Method(Class<?> owner, MethodModel model, String file) {}

    /// @param methods by signature, in the order of the class file
    private record Declarations(Map<String, MethodModel> methods, String file) {
        static Declarations of(Class<?> type) {
            var model = ClassFiles.read(type);
            var methods = new LinkedHashMap<String, MethodModel>();
            for (var method : model.methods()) {
                methods.put(
                        method.methodName().stringValue() + method.methodType().stringValue(),
                        method);
            }
            return new Declarations(methods, ClassFiles.sourceFile(model));
        }
    }

    /// @param isFollowed whether the methods of a class are read
    ReachableMethods(Predicate<Class<?>> isFollowed) {
        this.isFollowed = isFollowed;
    }

    /// Empty if all that were reached have been taken.
    Optional<Method> take() {
        return Optional.ofNullable(pending.poll());
    }

    void noteCall(Class<?> owner, String name, MethodTypeDesc type, boolean isVirtual) {
        var signature = name + type.descriptorString();
        noteUse(owner);
        reach(owner, signature);
        if ("<init>".equals(name) && instantiated.add(owner)) {
            // The JDK calls such methods as run and compareTo, and its code is not read.
            var jdkNames = namesDeclaredByJdk(owner);
            followedAncestry(owner).stream()
                    .flatMap(it -> declarations(it).methods().keySet().stream())
                    .filter(it ->
                            !it.startsWith("<")
                                    && (calledSignatures.contains(it)
                                            || jdkNames.contains(it.substring(0, it.indexOf('(')))))
                    .toList()
                    .forEach(it -> reach(owner, it));
        } else if (isVirtual && calledSignatures.add(signature)) {
            instantiated.forEach(it -> reach(it, signature));
        }
    }

    /// The first use of a class runs its initialiser.
    void noteUse(Class<?> type) {
        if (followedAncestry(type).contains(type)) {
            declared(type, "<clinit>()V").ifPresent(it -> add(type, it));
        }
    }

    private void reach(Class<?> receiver, String signature) {
        for (var type : followedAncestry(receiver)) {
            var method = declared(type, signature).filter(it -> it.code().isPresent());
            if (method.isPresent()) {
                add(type, method.get());
                return;
            }
        }
    }

    private void add(Class<?> owner, MethodModel method) {
        if (reached.add(method)) {
            pending.add(new Method(owner, method, declarations(owner).file()));
        }
    }

    private Optional<MethodModel> declared(Class<?> type, String signature) {
        return Optional.ofNullable(declarations(type).methods().get(signature));
    }

    private Declarations declarations(Class<?> type) {
        return declarations.computeIfAbsent(type, Declarations::of);
    }

    private List<Class<?>> followedAncestry(Class<?> type) {
        return followedAncestries.computeIfAbsent(
                type, _ -> ancestry(type).distinct().filter(isFollowed).toList());
    }

    private static Set<String> namesDeclaredByJdk(Class<?> type) {
        return ancestry(type)
                .filter(UserFields::isOfJdk)
                .flatMap(it -> Stream.of(it.getMethods()))
                .map(it -> it.getName())
                .collect(Collectors.toSet());
    }

    /// The class and its superclasses, then their interfaces.
    static Stream<Class<?>> ancestry(Class<?> type) {
        var classes =
                Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass).toList();
        return Stream.concat(
                classes.stream(),
                classes.stream()
                        .flatMap(it -> Stream.of(it.getInterfaces()))
                        .flatMap(ReachableMethods::ancestry));
    }
}
