package io.faultline.model.extension;

import io.faultline.kernel.entity.Kronos;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/// Instruments users' extension classes to record a [StrayThread] whenever they start a thread
/// during a run. Only a `Program` may have threads; any other actor's threads escape the
/// simulation.
public final class StrayThreadDetector {

    /// The methods that start threads. In programs threads are virtual; other actors must have
    /// none.
    private static final Pattern THREAD_START_METHODS =
            Pattern.compile(
                    "java/lang/Thread\\.start(VirtualThread)?"
                        + "|java/util/concurrent/Executors\\.new\\w+"
                        + "|java/util/(concurrent/(Scheduled)?ThreadPoolExecutor|Timer)\\.<init>");

    private static final ClassDesc DETECTOR_CLASS =
            ClassDesc.of(StrayThreadDetector.class.getName());

    private StrayThreadDetector() {}

    /// Returns the class file with a call of [#noteThread] before each thread start.
    ///
    /// @param loader resolves the classes that the class refers to
    static byte[] instrument(byte[] classFile, ClassLoader loader) {
        var known =
                ClassHierarchyResolver.defaultResolver()
                        .orElse(ClassHierarchyResolver.ofResourceParsing(loader));
        var classes = ClassFile.of(ClassHierarchyResolverOption.of(known));
        var type = classes.parse(classFile);
        boolean startsThreads =
                StreamSupport.stream(type.constantPool().spliterator(), false)
                        .anyMatch(it -> it instanceof MemberRefEntry to && startsThread(to));
        return startsThreads
                ? classes.transformClass(
                        type,
                        ClassTransform.transformingMethodBodies(
                                StrayThreadDetector::instrumentElement))
                : classFile;
    }

    private static boolean startsThread(MemberRefEntry method) {
        var owner = method.owner().asInternalName();
        return owner.startsWith("java/")
                && THREAD_START_METHODS
                        .matcher(owner + "." + method.name().stringValue())
                        .matches();
    }

    private static void instrumentElement(CodeBuilder to, CodeElement element) {
        if (element instanceof InvokeInstruction call && startsThread(call.method())) {
            to.invokestatic(DETECTOR_CLASS, "noteThread", ConstantDescs.MTD_void);
        }
        to.with(element);
    }

    /// Records a [StrayThread] if called during a run.
    public static void noteThread() {
        if (!Kronos.isInRun()) {
            return;
        }
        var place =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.skip(1).findFirst().orElseThrow().toStackTraceElement())
                        .toString();
        Kronos.observe(new StrayThread(place));
    }
}
