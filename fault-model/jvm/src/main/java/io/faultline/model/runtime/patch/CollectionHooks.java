package io.faultline.model.runtime.patch;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Set;

/// Inserts preemption points into the JDK classes that are not thread-safe, such as `HashMap`, so
/// that the scheduler can expose races on them. `java.util.UnsynchronizedObjects` recognises the
/// same classes at run time.
///
/// Every run executes these points, so collections have them only before writes. That suffices for
/// a lost update, and for another thread to see a half-finished change.
final class CollectionHooks implements CodeTransform {

    private static final MethodTypeDesc HOOK_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object);

    private static final Set<String> COLLECTION_CLASSES =
            Set.of(
                    "java/lang/AbstractStringBuilder",
                    "java/util/ArrayDeque",
                    "java/util/ArrayList",
                    "java/util/BitSet",
                    "java/util/HashMap",
                    "java/util/LinkedHashMap",
                    "java/util/LinkedList",
                    "java/util/PriorityQueue",
                    "java/util/TreeMap");

    /// These keep intermediate results in a helper object, so reads are points too.
    private static final Set<String> FORMAT_CLASSES =
            Set.of("java/text/DecimalFormat", "java/text/SimpleDateFormat");

    private final boolean hooksFieldReads;

    CollectionHooks(MethodModel method) {
        hooksFieldReads =
                FORMAT_CLASSES.contains(method.parent().orElseThrow().thisClass().asInternalName());
    }

    static boolean appliesTo(ClassModel type) {
        var name = type.thisClass().asInternalName();
        return COLLECTION_CLASSES.contains(name) || FORMAT_CLASSES.contains(name);
    }

    static boolean appliesTo(MethodModel method) {
        return appliesTo(method.parent().orElseThrow())
                && !method.flags().has(AccessFlag.STATIC)
                && !method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    @Override
    public void accept(CodeBuilder to, CodeElement element) {
        if (element instanceof ArrayStoreInstruction
                || element instanceof FieldInstruction access
                        && (access.opcode() == Opcode.PUTFIELD
                                || hooksFieldReads && access.opcode() == Opcode.GETFIELD)) {
            to.aload(0).invokestatic(PreemptionHooks.PREEMPTION_POINTS, "inside", HOOK_TYPE);
        }
        to.with(element);
    }
}
