package io.faultline.model.runtime.patch;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.AnnotationDefaultAttribute;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.function.Consumer;

/// Rewrites a method of a program so that a thread never blocks inside the JVM, where the scheduler
/// cannot see it.
///
/// The JVM blocks the carrier of a thread that needs a class whose initialiser another thread is
/// running, and of a pinned thread that contends for a monitor. So each instruction that may do
/// either is preceded by a call that waits in virtual time until it will not.
///
/// A `synchronized` method takes its monitor before its first instruction, so it becomes a method
/// with a `synchronized` block. An `AnnotationDefault` attribute, which means nothing on a method
/// with code, tells reflection to show the modifier again.
final class ProgramMethods {

    private static final ClassDesc PINNED_MONITORS_CLASS = ClassDesc.of("java.lang.PinnedMonitors");
    private static final MethodTypeDesc OBJECT_TO_OBJECT_TYPE =
            MethodTypeDesc.of(CD_Object, CD_Object);
    private static final MethodTypeDesc AWAIT_LOADER_TYPE =
            MethodTypeDesc.of(CD_Class, CD_Object, CD_String);

    /// The largest method that is sure to have room for a call before each `new` and static access.
    private static final int SMALL_METHOD_BYTES = 12_000;

    private static final int GUARD_BYTES = 6;
    private static final int MAX_METHOD_BYTES = 30_000;

    private final MethodModel method;
    private final ClassModel type;
    private final boolean isInitialiser;
    private final boolean guardsOwnClass;
    private boolean hasRoomForGuards = true;

    private ProgramMethods(MethodModel method) {
        this.method = method;
        this.type = method.parent().orElseThrow();
        this.isInitialiser = InitialiserHooks.isStaticInitialiser(method);
        // An object can reach another thread while the initialiser of its class is running.
        this.guardsOwnClass =
                !method.flags().has(AccessFlag.STATIC)
                        && type.methods().stream().anyMatch(InitialiserHooks::isStaticInitialiser);
    }

    /// Adds the rewritten method to a class.
    ///
    /// @param first is applied to the code before the hooks of this class
    static void transform(ClassBuilder to, MethodModel method, CodeTransform first) {
        var rewriting = new ProgramMethods(method);
        boolean locks = rewriting.needsSynchronizedBlock();
        to.transformMethod(
                method,
                (changed, element) -> {
                    switch (element) {
                        case AccessFlags flags when locks ->
                                changed.withFlags(flags.flagsMask() & ~ClassFile.ACC_SYNCHRONIZED)
                                        .with(
                                                AnnotationDefaultAttribute.of(
                                                        AnnotationValue.ofBoolean(true)));
                        case CodeModel code ->
                                changed.transformCode(
                                        code, rewriting.appendTransforms(first, code));
                        default -> changed.with(element);
                    }
                });
    }

    /// The JVM ignores the attribute in class files before Java 5.
    private boolean needsSynchronizedBlock() {
        return method.flags().has(AccessFlag.SYNCHRONIZED)
                && !isInitialiser
                && type.majorVersion() >= ClassFile.JAVA_5_VERSION
                && method.code().isPresent()
                && method.findAttribute(Attributes.annotationDefault()).isEmpty();
    }

    private CodeTransform appendTransforms(CodeTransform first, CodeModel code) {
        hasRoomForGuards = staysUnderSizeLimitWithGuards((CodeAttribute) code);
        var all =
                first.andThen(CodeTransform.ofStateful(() -> new SharedMonitorHooks(code)))
                        .andThen(this::emitWithGuard);
        if (needsSynchronizedBlock()) {
            all = all.andThen(wrapInMonitor(to -> pushMonitor(emitFirstLineNumber(to, code))));
        }
        if (UpcallHooks.isLoaderEntryPoint(method)) {
            all = all.andThen(wrapInMonitor(ProgramMethods::pushLoaderLock));
        }
        if (UpcallHooks.isClassLoadingMethod(method)) {
            all = all.andThen(UpcallHooks.classLoadingHooks());
        }
        return isInitialiser ? all.andThen(UpcallHooks.initialiserHooks(method)) : all;
    }

    /// Generated tables come close to the JVM's limit of 65,535 bytes, and other transformations
    /// need room as well.
    private boolean staysUnderSizeLimitWithGuards(CodeAttribute code) {
        return code.codeLength() <= SMALL_METHOD_BYTES
                || code.codeLength()
                                + GUARD_BYTES
                                        * code.elementStream()
                                                .filter(it -> classInitialisedBy(it) != null)
                                                .count()
                        <= MAX_METHOD_BYTES;
    }

    private void emitWithGuard(CodeBuilder to, CodeElement element) {
        var used = hasRoomForGuards ? classInitialisedBy(element) : null;
        if (used != null) {
            to.ldc(used)
                    .invokestatic(
                            UpcallHooks.CLASS_INITIALISERS_CLASS,
                            "await",
                            UpcallHooks.INITIALISER_HOOK_TYPE);
        } else if (element instanceof MonitorInstruction monitor
                && monitor.opcode() == Opcode.MONITORENTER) {
            to.dup().invokestatic(PINNED_MONITORS_CLASS, "await", OBJECT_TO_OBJECT_TYPE).pop();
        }
        to.with(element);
    }

    /// Returns the program's class that an instruction initialises (JVMS 5.5), or null.
    private ClassEntry classInitialisedBy(CodeElement element) {
        var used =
                switch (element) {
                    case NewObjectInstruction made -> made.className();
                    case FieldInstruction access
                            when access.opcode() == Opcode.GETSTATIC
                                    || access.opcode() == Opcode.PUTSTATIC ->
                            access.owner();
                    case InvokeInstruction call when call.opcode() == Opcode.INVOKESTATIC ->
                            call.owner();
                    default -> null;
                };
        return used == null
                        || !guardsOwnClass && used.equals(type.thisClass())
                        || InitialisationGuards.isJdkClass(used)
                ? null
                : used;
    }

    private static CodeTransform wrapInMonitor(Consumer<CodeBuilder> monitor) {
        return EntryExitTransform.of(
                TypeKind.REFERENCE,
                to -> {
                    monitor.accept(to);
                    to.invokestatic(PINNED_MONITORS_CLASS, "await", OBJECT_TO_OBJECT_TYPE)
                            .dup()
                            .monitorenter();
                },
                CodeBuilder::monitorexit);
    }

    private void pushMonitor(CodeBuilder to) {
        if (method.flags().has(AccessFlag.STATIC)) {
            to.ldc(type.thisClass());
        } else {
            to.aload(0);
        }
    }

    /// A thread that waits for the monitor is shown at the first line of the method.
    private static CodeBuilder emitFirstLineNumber(CodeBuilder to, CodeModel code) {
        code.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(to::with);
        return to;
    }

    /// Returns early with a class that another thread has loaded meanwhile, as the JVM does.
    private static void pushLoaderLock(CodeBuilder to) {
        to.aload(0)
                .aload(1)
                .invokestatic(UpcallHooks.CLASS_LOADING, "awaitTurn", AWAIT_LOADER_TYPE)
                .dup();
        to.ifThen(Opcode.IFNONNULL, CodeBuilder::areturn).pop();
        to.aload(0).invokestatic(UpcallHooks.CLASS_LOADING, "lockOf", OBJECT_TO_OBJECT_TYPE);
    }
}
