package io.faultline.model.runtime.patch;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Rewrites accesses to selected static JDK fields, so that each simulated process uses its own
/// copy.
///
/// There are two kinds. A field in [#FIELD_LIST_RESOURCE] gets its first value from the JDK's
/// static initialiser, which the process [runs again][Reinitialiser]. A field annotated with
/// `@OwnField` gets it from the annotated method.
final class PerProcessStatics {

    static final String FIELD_LIST_RESOURCE = "per-process-statics.txt";

    static final ClassDesc LISTED_FIELD_STORE = ClassDesc.of("io.faultline.jdk.ProcessStatics");

    private static final ClassDesc ANNOTATED_FIELD_STORE = ClassDesc.of("io.faultline.jdk.Own");
    private static final MethodTypeDesc GET_TYPE =
            MethodTypeDesc.of(
                    ConstantDescs.CD_Object, ConstantDescs.CD_Object, ConstantDescs.CD_int);
    private static final MethodTypeDesc PUT_TYPE =
            GET_TYPE.changeReturnType(ConstantDescs.CD_boolean);

    /// Where a process keeps a field.
    ///
    /// @param owner the internal name of the declaring class
    record Slot(String owner, ClassDesc store, int index) {}

    private final Map<String, Slot> slots = new HashMap<>();
    private final Set<String> simpleFieldNames = new HashSet<>();
    private final Map<String, Set<String>> listedFields = new HashMap<>();
    private final Map<String, Integer> initialisationSlotsByClass = new HashMap<>();
    private final Function<FieldRefEntry, String> declaringClass;

    /// @param annotated the fields that have `@OwnField`, sorted
    /// @param declaringClass resolves a reference, which may name a subclass
    PerProcessStatics(List<String> annotated, Function<FieldRefEntry, String> declaringClass) {
        this.declaringClass = declaringClass;
        for (int i = 0; i < annotated.size(); i++) {
            addSlot(annotated.get(i), ANNOTATED_FIELD_STORE, i);
        }
        int next = 0;
        for (var field : FieldList.read(FIELD_LIST_RESOURCE)) {
            var owner = addSlot(field, LISTED_FIELD_STORE, next++);
            listedFields.computeIfAbsent(owner, _ -> new HashSet<>()).add(simpleName(field));
            if (!initialisationSlotsByClass.containsKey(owner)) {
                initialisationSlotsByClass.put(owner, next++);
            }
        }
    }

    private String addSlot(String field, ClassDesc store, int index) {
        var owner = field.substring(0, field.lastIndexOf('.')).replace('.', '/');
        slots.put(owner + "." + simpleName(field), new Slot(owner, store, index));
        simpleFieldNames.add(simpleName(field));
        return owner;
    }

    private static String simpleName(String field) {
        return field.substring(field.lastIndexOf('.') + 1);
    }

    /// Returns the names that [#FIELD_LIST_RESOURCE] has for a class.
    Set<String> listedFields(String type) {
        return listedFields.getOrDefault(type, Set.of());
    }

    /// Returns the slot in which a process records that it has initialised a listed class.
    int initialisationSlotOf(String type) {
        return initialisationSlotsByClass.get(type);
    }

    /// All slots, by the internal name of the declaring class, a dot, and the field's name.
    SortedMap<String, Slot> slots() {
        return new TreeMap<>(slots);
    }

    boolean isPerProcess(FieldRefEntry field) {
        return slot(field) != null;
    }

    private Slot slot(FieldRefEntry field) {
        var name = field.name().stringValue();
        return simpleFieldNames.contains(name)
                ? slots.get(declaringClass.apply(field) + "." + name)
                : null;
    }

    /// Emits an access to the calling process's copy, or to the field itself outside a process.
    ///
    /// @param access to a field that this [contains][#isPerProcess]
    void emitRedirectedAccess(CodeBuilder to, FieldInstruction access) {
        var slot = slot(access.field());
        var type = access.typeSymbol();
        if (slot.store.equals(LISTED_FIELD_STORE)) {
            to.invokestatic(
                    ClassDesc.ofInternalName(slot.owner),
                    Reinitialiser.METHOD_NAME,
                    ConstantDescs.MTD_void);
        }
        if (access.opcode() == Opcode.GETSTATIC) {
            to.with(access);
            box(to, type);
            to.loadConstant(slot.index);
            to.invokestatic(slot.store, "get", GET_TYPE);
            unbox(to, type);
            return;
        }
        if (TypeKind.from(type).slotSize() == 2) {
            to.dup2();
        } else {
            to.dup();
        }
        box(to, type);
        to.loadConstant(slot.index);
        to.invokestatic(slot.store, "put", PUT_TYPE);
        to.ifThenElse(inside -> emitPop(inside, type), outside -> outside.with(access));
    }

    /// Pops a value of a type.
    static void emitPop(CodeBuilder to, ClassDesc type) {
        if (TypeKind.from(type).slotSize() == 2) {
            to.pop2();
        } else {
            to.pop();
        }
    }

    private static void box(CodeBuilder to, ClassDesc type) {
        if (type.isPrimitive()) {
            to.invokestatic(boxedType(type), "valueOf", MethodTypeDesc.of(boxedType(type), type));
        }
    }

    /// A primitive field that was never written is null in its slot, and reads as zero.
    private static void unbox(CodeBuilder to, ClassDesc type) {
        if (!type.isPrimitive()) {
            to.checkcast(type);
            return;
        }
        to.dup();
        to.ifThenElse(
                Opcode.IFNONNULL,
                written ->
                        written.checkcast(boxedType(type))
                                .invokevirtual(
                                        boxedType(type),
                                        type.displayName() + "Value",
                                        MethodTypeDesc.of(type)),
                unset -> unset.pop().iconst_0().conversion(TypeKind.INT, TypeKind.from(type)));
    }

    private static ClassDesc boxedType(ClassDesc primitive) {
        var type = MethodType.methodType(Class.forPrimitiveName(primitive.displayName()));
        return ClassDesc.of(type.wrap().returnType().getName());
    }
}
