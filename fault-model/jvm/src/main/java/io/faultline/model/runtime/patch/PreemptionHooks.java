package io.faultline.model.runtime.patch;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Inserts preemption points into a method of a program, and lets its waits wake up spuriously. See
/// `PreemptionPoints` and `SpuriousWakeUps` in `io.faultline.jdk`.
///
/// A `synchronized` method holds its monitor before its first instruction, and a caller cannot tell
/// whether a method is one. So every call is a point, unless its target only computes a value or
/// sends a report to the simulator.
final class PreemptionHooks implements CodeTransform {

    static final ClassDesc PREEMPTION_POINTS = ClassDesc.of("io.faultline.jdk.PreemptionPoints");

    private static final String PACING_CLASS = "io/faultline/client/Pacing";
    private static final String GUEST_REPORT_CLASS = "io/faultline/jdk/GuestReport";
    private static final ClassDesc SPURIOUS_WAKE_UPS_CLASS =
            ClassDesc.of("io.faultline.jdk.SpuriousWakeUps");
    private static final MethodTypeDesc BEFORE_HOOK_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
    private static final MethodTypeDesc BEFORE_CALL_HOOK_TYPE =
            BEFORE_HOOK_TYPE.insertParameterTypes(0, ConstantDescs.CD_Object);

    private static final Set<String> VALUE_CLASSES =
            Stream.of(
                            String.class,
                            Math.class,
                            StrictMath.class,
                            Boolean.class,
                            Byte.class,
                            Character.class,
                            Short.class,
                            Integer.class,
                            Long.class,
                            Float.class,
                            Double.class)
                    .map(type -> type.getName().replace('.', '/'))
                    .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> OBJECT_WAIT_METHODS =
            Set.of("wait()V", "wait(J)V", "wait(JI)V");
    private static final Set<String> PARK_METHODS =
            Set.of(
                    "park()V",
                    "park(Ljava/lang/Object;)V",
                    "parkNanos(J)V",
                    "parkNanos(Ljava/lang/Object;J)V");

    /// The most bytes that a point adds.
    private static final int MAX_POINT_BYTES = 12;

    /// The JVM's limit of 65,535 bytes for a method, less room for the other transformations.
    private static final int MAX_METHOD_BYTES = 50_000;

    /// Identifies the next point. Collisions only make two instructions change points together.
    private int nextSiteId;

    PreemptionHooks(MethodModel method) {
        var owner = method.parent().orElseThrow().thisClass().asInternalName();
        nextSiteId = (owner + method.methodName() + method.methodType()).hashCode();
    }

    /// Whether a method gets points. A thread cannot be preempted in a static initialiser, and a
    /// huge method has no room for them. The pause of a bundled client counts as one call.
    static boolean appliesTo(MethodModel method) {
        return !InitialiserHooks.isStaticInitialiser(method)
                && !method.parent().orElseThrow().thisClass().name().equalsString(PACING_CLASS)
                && method.findAttribute(Attributes.code())
                        .filter(PreemptionHooks::staysUnderSizeLimitWithHooks)
                        .isPresent();
    }

    private static boolean staysUnderSizeLimitWithHooks(CodeAttribute code) {
        int room = (MAX_METHOD_BYTES - code.codeLength()) / MAX_POINT_BYTES;
        return code.codeLength() <= room
                || code.elementStream().filter(PreemptionHooks::isPreemptionPoint).count() <= room;
    }

    private static boolean isPreemptionPoint(CodeElement element) {
        return switch (element) {
            case FieldInstruction _, ArrayLoadInstruction _, ArrayStoreInstruction _ -> true;
            case MonitorInstruction monitor -> monitor.opcode() == Opcode.MONITORENTER;
            case InvokeInstruction call ->
                    !call.name().equalsString(ConstantDescs.INIT_NAME)
                            && !call.owner().asInternalName().startsWith(GUEST_REPORT_CLASS)
                            && !VALUE_CLASSES.contains(call.owner().asInternalName());
            default -> false;
        };
    }

    @Override
    public void accept(CodeBuilder to, CodeElement element) {
        if (!isPreemptionPoint(element)) {
            to.with(element);
        } else if (element instanceof InvokeInstruction call) {
            instrumentCall(to, call);
        } else {
            emitPoint(to).with(element);
        }
    }

    private CodeBuilder emitPoint(CodeBuilder to) {
        return to.sipush((short) nextSiteId++)
                .invokestatic(PREEMPTION_POINTS, "before", BEFORE_HOOK_TYPE);
    }

    private void instrumentCall(CodeBuilder to, InvokeInstruction call) {
        var wait = waitReplacementType(call);
        if (wait != null) {
            emitPoint(to).invokestatic(SPURIOUS_WAKE_UPS_CLASS, call.name().stringValue(), wait);
        } else if (call.opcode() != Opcode.INVOKESTATIC
                && tryPushReceiverCopy(to, call.typeSymbol())) {
            to.sipush((short) nextSiteId++)
                    .invokestatic(PREEMPTION_POINTS, "beforeCall", BEFORE_CALL_HOOK_TYPE);
            to.with(call).invokestatic(PREEMPTION_POINTS, "afterCall", ConstantDescs.MTD_void);
        } else {
            emitPoint(to).with(call);
        }
    }

    /// Returns the type of the method that replaces a wait, or null for any other call.
    private static MethodTypeDesc waitReplacementType(InvokeInstruction call) {
        var method = call.name().stringValue() + call.type().stringValue();
        var type = call.typeSymbol();
        if (call.opcode() != Opcode.INVOKESTATIC && OBJECT_WAIT_METHODS.contains(method)) {
            return type.insertParameterTypes(0, ConstantDescs.CD_Object);
        }
        boolean parks =
                call.owner().name().equalsString("java/util/concurrent/locks/LockSupport")
                        && PARK_METHODS.contains(method);
        return parks ? type : null;
    }

    /// Pushes a copy of the receiver, if the arguments above it take at most two slots. Saving them
    /// in local variables would keep objects reachable for longer than the program does.
    static boolean tryPushReceiverCopy(CodeBuilder to, MethodTypeDesc type) {
        int slots =
                type.parameterList().stream().mapToInt(it -> TypeKind.from(it).slotSize()).sum();
        switch (slots) {
            case 0 -> to.dup();
            case 1 -> to.dup2().pop();
            case 2 -> to.dup2_x1().pop2().dup_x2();
            default -> {
                return false;
            }
        }
        return true;
    }
}
