package io.faultline.model.runtime.patch;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Finds the static fields through which one process could affect another.
///
/// A field is reported unless it is final, its value is immutable, and its initialiser does not
/// read the environment. The analysis is conservative with two exceptions: it misses a write to an
/// array by a method that did not read the field itself, and it follows calls from an initialiser
/// only [#MAX_CALL_DEPTH] levels deep.
final class MutableStatics {

    private static final int MAX_CALL_DEPTH = 3;

    /// Methods whose result depends on the process, the machine or the time.
    private static final Pattern ENVIRONMENT_METHODS =
            Pattern.compile(
                    "java/lang/System\\.(getPropert.*|getenv|nanoTime|currentTimeMillis|getLogger)"
                        + "|java/lang/(Boolean\\.getBoolean|Integer\\.getInteger|Long\\.getLong)"
                        + "|java/lang/(ClassLoader\\.getSystem|Thread\\.getContext)ClassLoader"
                        + "|java/security/Security\\.getPro.*|java/util/ServiceLoader\\.load.*"
                        + "|java/util/(Locale|TimeZone)\\.getDefault|java/net/InetAddress\\.getLocalHost"
                        + "|.*Random\\.(<init>|current|next.*)|java/lang/Math\\.random");

    private static final Pattern IMMUTABLE_COLLECTION_PATTERN =
            Pattern.compile(
                    "java/util/(List|Set|Map)\\.(of|ofEntries|copyOf)"
                            + "|java/util/Collections\\.(empty|singleton).*");

    private final Map<String, ClassModel> classes = new TreeMap<>();
    private final Map<String, List<String>> subtypes = new HashMap<>();
    private final Map<String, MethodModel> methods = new HashMap<>();
    private final Map<String, Boolean> readsEnvironmentCache = new HashMap<>();
    private final Set<String> writtenArrays = new HashSet<>();
    private final Set<String> immutableTypes;
    private final Set<String> perProcessFields;
    private final SortedMap<String, String> reasonsByField = new TreeMap<>();

    private MutableStatics(
            List<ClassModel> all, Set<String> immutableTypes, Set<String> perProcessFields) {
        this.perProcessFields = perProcessFields;
        this.immutableTypes = immutableTypes;
        all.forEach(this::indexClass);
        all.forEach(this::inspectStaticFields);
    }

    /// Returns why each field needs a decision, by its full name.
    ///
    /// @param immutableTypes classes that count as immutable although their fields do not show it
    /// @param perProcess fields that count as environment: a shared value must not derive from them
    static SortedMap<String, String> findReasonsByField(
            List<ClassModel> all, Set<String> immutableTypes, Set<String> perProcess) {
        return new MutableStatics(all, immutableTypes, perProcess).reasonsByField;
    }

    private void indexClass(ClassModel type) {
        var name = type.thisClass().asInternalName();
        classes.put(name, type);
        var parents = new ArrayList<>(type.interfaces());
        type.superclass().ifPresent(parents::add);
        for (var parent : parents) {
            subtypes.computeIfAbsent(parent.asInternalName(), _ -> new ArrayList<>()).add(name);
        }
        for (var method : type.methods()) {
            methods.put(name + "." + method.methodName() + method.methodType(), method);
            if (!InitialiserHooks.isStaticInitialiser(method)) {
                findArrayWrites(method);
            }
        }
    }

    private void findArrayWrites(MethodModel method) {
        var arrays = new ArrayList<FieldInstruction>();
        for (var instruction : instructions(method)) {
            if (instruction instanceof FieldInstruction read
                    && read.opcode() == Opcode.GETSTATIC
                    && read.typeSymbol().isArray()) {
                arrays.add(read);
            } else if (instruction instanceof ArrayStoreInstruction store) {
                arrays.stream()
                        .filter(it -> hasElementKind(it.typeSymbol(), store.typeKind()))
                        .forEach(it -> writtenArrays.add(qualifiedFieldName(it)));
            }
        }
    }

    private static boolean hasElementKind(ClassDesc array, TypeKind element) {
        var kind = TypeKind.from(array.componentType());
        return element == (kind == TypeKind.BOOLEAN ? TypeKind.BYTE : kind);
    }

    private void inspectStaticFields(ClassModel type) {
        var producers = new HashMap<String, Instruction>();
        var configured = new HashSet<String>();
        type.methods().stream()
                .filter(InitialiserHooks::isStaticInitialiser)
                .forEach(initialiser -> traceProducers(initialiser, producers, configured));
        for (var field : type.fields()) {
            if (!field.flags().has(AccessFlag.STATIC)
                    || field.flags().has(AccessFlag.SYNTHETIC)
                    || field.findAttribute(Attributes.constantValue()).isPresent()) {
                continue;
            }
            var name =
                    type.thisClass().asInternalName().replace('/', '.') + "." + field.fieldName();
            var what = field.fieldTypeSymbol().displayName();
            if (!field.flags().has(AccessFlag.FINAL)) {
                reasonsByField.put(name, "non-final " + what);
            } else if (configured.contains(name)) {
                reasonsByField.put(name, "environment-dependent " + what);
            } else if (writtenArrays.contains(name) || !isImmutable(field, producers.get(name))) {
                reasonsByField.put(name, "mutable " + what);
            }
        }
    }

    /// Records the instruction that produces each field's value, and which values may depend on the
    /// environment: directly, or through a local variable or branch after it was read.
    private void traceProducers(
            MethodModel initialiser, Map<String, Instruction> producers, Set<String> configured) {
        boolean hasRead = false;
        boolean depends = false;
        Instruction previous = null;
        for (var instruction : instructions(initialiser)) {
            switch (instruction) {
                case FieldInstruction write when write.opcode() == Opcode.PUTSTATIC -> {
                    boolean isConditional =
                            producers.put(qualifiedFieldName(write), previous) != null;
                    if (depends || isConditional && hasRead) {
                        configured.add(qualifiedFieldName(write));
                    }
                    depends = false;
                }
                case FieldInstruction read -> {
                    depends |=
                            configured.contains(qualifiedFieldName(read))
                                    || perProcessFields.contains(qualifiedFieldName(read));
                    hasRead |= depends;
                }
                case InvokeInstruction call when readsEnvironment(call, MAX_CALL_DEPTH) -> {
                    hasRead = true;
                    depends = true;
                }
                case LoadInstruction _, BranchInstruction _ -> depends |= hasRead;
                default -> {}
            }
            previous = instruction;
        }
    }

    private boolean readsEnvironment(InvokeInstruction call, int depth) {
        var name = call.owner().asInternalName() + "." + call.name();
        var key = name + call.type() + depth;
        var known = readsEnvironmentCache.get(key);
        if (known == null) {
            var method = methods.get(name + call.type());
            known =
                    ENVIRONMENT_METHODS.matcher(name).matches()
                            || depth > 0 && method != null && readsEnvironment(method, depth - 1);
            readsEnvironmentCache.put(key, known);
        }
        return known;
    }

    private boolean readsEnvironment(MethodModel method, int depth) {
        return instructions(method).stream()
                .anyMatch(it ->
                        it instanceof InvokeInstruction call && readsEnvironment(call, depth)
                                || it instanceof FieldInstruction read
                                        && perProcessFields.contains(qualifiedFieldName(read)));
    }

    private boolean isImmutable(FieldModel field, Instruction producer) {
        var type = field.fieldTypeSymbol();
        while (type.isArray()) {
            type = type.componentType();
        }
        return isImmutable(type, new HashSet<>())
                || switch (producer) {
                    case InvokeDynamicInstruction lambda ->
                            lambda.typeSymbol().parameterCount() == 0;
                    case InvokeInstruction call when call.name().equalsString("<init>") ->
                            // A plain object may be a lock.
                            !call.owner().name().equalsString("java/lang/Object")
                                    && hasImmutableFields(
                                            call.owner().asInternalName(), new HashSet<>());
                    case InvokeInstruction call ->
                            IMMUTABLE_COLLECTION_PATTERN
                                    .matcher(call.owner().asInternalName() + "." + call.name())
                                    .matches();
                    case null, default -> false;
                };
    }

    /// Whether the instances of a type and of all its subtypes are immutable.
    private boolean isImmutable(ClassDesc type, Set<String> visited) {
        return type.isPrimitive()
                || !type.isArray() && isImmutable(Replacements.internalName(type), visited);
    }

    private boolean isImmutable(String type, Set<String> visited) {
        if (immutableTypes.contains(type.replace('/', '.')) || !visited.add(type)) {
            return true;
        }
        // A program can implement an interface, and a lambda can capture anything.
        return classes.containsKey(type)
                && !classes.get(type).flags().has(AccessFlag.INTERFACE)
                && hasImmutableFields(type, visited)
                && subtypes.getOrDefault(type, List.of()).stream()
                        .allMatch(subtype -> isImmutable(subtype, visited));
    }

    private boolean hasImmutableFields(String name, Set<String> visited) {
        if (name.equals("java/lang/Object")
                || name.equals("java/lang/Enum")
                || immutableTypes.contains(name.replace('/', '.'))) {
            return true;
        }
        var type = classes.get(name);
        return type != null
                && type.fields().stream()
                        .filter(field -> !field.flags().has(AccessFlag.STATIC))
                        .allMatch(field ->
                                field.flags().has(AccessFlag.FINAL)
                                        && isImmutable(field.fieldTypeSymbol(), visited))
                && hasImmutableFields(type.superclass().orElseThrow().asInternalName(), visited);
    }

    private static String qualifiedFieldName(FieldInstruction access) {
        return access.owner().asInternalName().replace('/', '.') + "." + access.name();
    }

    private static List<Instruction> instructions(MethodModel method) {
        var all = new ArrayList<Instruction>();
        method.code()
                .ifPresent(code ->
                        code.forEach(element -> {
                            if (element instanceof Instruction instruction) {
                                all.add(instruction);
                            }
                        }));
        return all;
    }
}
