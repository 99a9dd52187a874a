package io.faultline.model.runtime.patch;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Instruments the JDK's static initialisers with entry and exit hooks, so that they run outside
/// the simulated program that triggers them. See `io.faultline.jdk.Initialising`.
final class InitialiserHooks {

    private static final ClassDesc INITIALISING_CLASS =
            ClassDesc.of("io.faultline.jdk.Initialising");

    private static final ClassDesc HASH_CODES_CLASS = ClassDesc.of("io.faultline.jdk.HashCodes");
    private static final MethodTypeDesc FIX_HASH_CODE_TYPE =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_int);

    /// Packages with classes that the JVM initialises before `Unsafe` works.
    private static final Pattern EARLY_BOOT_PACKAGES =
            Pattern.compile("(java/lang|jdk/internal/(misc|reflect|util|vm))/.*");

    private InitialiserHooks() {}

    static boolean isStaticInitialiser(MethodModel method) {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    /// Whether the static initialiser of a class calls into other classes, and so needs the hooks.
    static boolean needsHooks(ClassModel type) {
        return type.methods().stream()
                .anyMatch(method -> isStaticInitialiser(method) && needsHooks(method));
    }

    static boolean needsHooks(MethodModel initialiser) {
        return callsOtherClass(initialiser, new HashSet<>());
    }

    /// Whether a method reaches another class, directly or through methods of its own class.
    private static boolean callsOtherClass(MethodModel method, Set<MethodModel> visited) {
        var self = method.parent().orElseThrow();
        return visited.add(method)
                && method.code().stream()
                        .flatMap(code -> code.elementStream())
                        .anyMatch(element ->
                                element instanceof InvokeDynamicInstruction
                                        || element instanceof InvokeInstruction call
                                                && callsOtherClass(self, call, visited));
    }

    private static boolean callsOtherClass(
            ClassModel self, InvokeInstruction call, Set<MethodModel> visited) {
        if (!call.owner().equals(self.thisClass())) {
            return !call.owner().name().equalsString("java/lang/Enum");
        }
        return self.methods().stream()
                .filter(it -> it.methodName().equals(call.name()))
                .anyMatch(it -> callsOtherClass(it, visited));
    }

    /// Puts the two calls around the code of an initialiser, and gives the objects that it stores
    /// in static fields hash codes that are the same in every JVM.
    static CodeTransform wrapInHooks(MethodModel initialiser) {
        var name = initialiser.parent().orElseThrow().thisClass().asInternalName();
        return CodeTransform.ofStateful(
                () -> new Bracket(!EARLY_BOOT_PACKAGES.matcher(name).matches()));
    }

    private static final class Bracket implements CodeTransform {
        private final boolean assignsConstantHashCodes;
        private Label begin;

        Bracket(boolean assignsConstantHashCodes) {
            this.assignsConstantHashCodes = assignsConstantHashCodes;
        }

        @Override
        public void atStart(CodeBuilder to) {
            to.invokestatic(INITIALISING_CLASS, "begin", ConstantDescs.MTD_void);
            begin = to.newBoundLabel();
        }

        @Override
        public void accept(CodeBuilder to, CodeElement element) {
            if (element instanceof ReturnInstruction) {
                to.invokestatic(INITIALISING_CLASS, "end", ConstantDescs.MTD_void);
            } else if (assignsConstantHashCodes
                    && element instanceof FieldInstruction write
                    && write.opcode() == Opcode.PUTSTATIC
                    && write.typeSymbol().isClassOrInterface()) {
                to.dup();
                to.loadConstant((write.owner().asInternalName() + "." + write.name()).hashCode());
                to.invokestatic(HASH_CODES_CLASS, "fix", FIX_HASH_CODE_TYPE);
            }
            to.with(element);
        }

        @Override
        public void atEnd(CodeBuilder to) {
            var end = to.newBoundLabel();
            to.exceptionCatchAll(begin, end, end);
            to.invokestatic(INITIALISING_CLASS, "end", ConstantDescs.MTD_void);
            to.athrow();
        }
    }
}
