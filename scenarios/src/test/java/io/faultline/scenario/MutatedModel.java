package io.faultline.scenario;

import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A second copy of Faultline's classes that contains many mutations, each behind a switch (a
/// mutant schema). Loading a copy takes about a second, so the mutants of a test class share one.
final class MutatedModel extends ClassLoader {

    private static final ClassDesc SWITCHES_CLASS = ClassDesc.of(MutationSwitches.class.getName());

    private final List<Mutation> mutations;

    /// The mutations that have found something to change in the classes loaded so far.
    private final Set<Mutation> appliedMutations = ConcurrentHashMap.newKeySet();

    MutatedModel(Stream<Mutation> mutations) {
        super(Mutation.class.getClassLoader());
        this.mutations = mutations.distinct().toList();
    }

    /// Calls the copy of a static method while only the given mutations are in effect. Not for
    /// concurrent use.
    ///
    /// @throws IllegalArgumentException if one of them changed no loaded code
    Object call(List<Mutation> active, Class<?> type, String method, String argument)
            throws ReflectiveOperationException {
        loadClass(MutationSwitches.class.getName())
                .getMethod("activate", Set.class)
                .invoke(null, active.stream().map(mutations::indexOf).collect(Collectors.toSet()));
        var copy = loadClass(type.getName()).getDeclaredMethod(method, String.class);
        copy.setAccessible(true);
        var result = copy.invoke(null, argument);
        for (var mutation : active) {
            if (!appliedMutations.contains(mutation)) {
                throw new IllegalArgumentException(mutation + " changes nothing");
            }
        }
        return result;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            return name.startsWith("io.faultline.")
                    ? findClass(name)
                    : super.loadClass(name, resolve);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            var original = file.readAllBytes();
            var own = mutations.stream().filter(it -> name.endsWith("." + it.type())).toList();
            var code = own.isEmpty() ? original : mutateClass(original, own);
            return defineClass(name, code, 0, code.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] mutateClass(byte[] original, List<Mutation> own) {
        var classFile =
                ClassFile.of(
                        ClassFile.ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(getParent())));
        return classFile.transformClass(
                classFile.parse(original),
                (type, member) -> {
                    if (member instanceof MethodModel method) {
                        var meant = own.stream().filter(it -> it.isIn(method)).toList();
                        type.transformMethod(method, mutationTransform(method, meant));
                    } else {
                        type.with(member);
                    }
                });
    }

    private MethodTransform mutationTransform(MethodModel method, List<Mutation> meant) {
        return (builder, element) -> {
            if (!meant.isEmpty() && element instanceof CodeModel original) {
                builder.withCode(code -> emitMutatedMethod(code, method, original, meant));
            } else {
                builder.with(element);
            }
        };
    }

    /// All mutations are written in one pass, so that none changes the switch of another.
    private void emitMutatedMethod(
            CodeBuilder code, MethodModel method, CodeModel original, List<Mutation> meant) {
        for (var mutation : meant) {
            mutation.body(method).ifPresent(body -> emitIfActive(code, mutation, body));
        }
        for (var element : original) {
            var end = code.newLabel();
            for (var mutation : meant) {
                mutation.replacement(element)
                        .map(other -> other.andThen(it -> it.goto_(end)))
                        .ifPresent(other -> emitIfActive(code, mutation, other));
            }
            code.with(element).labelBinding(end);
        }
    }

    private void emitIfActive(CodeBuilder code, Mutation mutation, Consumer<CodeBuilder> then) {
        appliedMutations.add(mutation);
        var otherwise = code.newLabel();
        code.loadConstant(mutations.indexOf(mutation))
                .invokestatic(SWITCHES_CLASS, "isActive", MethodTypeDesc.of(CD_boolean, CD_int))
                .ifeq(otherwise);
        then.accept(code);
        code.labelBinding(otherwise);
    }
}
