package io.faultline.kernel;

import io.faultline.kernel.entity.Kronos;

import java.io.IOException;
import java.io.InputStream;
import java.lang.StackWalker.StackFrame;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.reflect.AccessFlag;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/// Notices that an event is about to wait where it cannot: while it holds a monitor, or below a
/// class initialiser or native code. The next event that needs the monitor or the class would wait
/// for it for ever, and the run with it.
///
/// The JVM does not tell which monitors a virtual thread holds, but the code on the stack does: a
/// `synchronized` block is a range of it. To look at the stack takes a few microseconds, so it is
/// done when an event of a class waits for the first time, and at every thousandth wait of a run:
/// whether code waits in a `synchronized` block or not is mostly the same every time. A monitor
/// that is held in some cases only can be missed, unless the event [says that it takes
/// any][PostedEvent#takesMonitors].
final class MonitorCheck {

    private static final int PERIOD = 1 << 10;

    /// For the events of nodes. Their classes were inspected, so only a library can hold a monitor
    /// unannounced.
    private static final int PERIOD_OF_INSPECTED = 1 << 14;

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private static final ClassValue<AtomicBoolean> PASSED =
            new ClassValue<>() {
                @Override
                protected AtomicBoolean computeValue(Class<?> type) {
                    return new AtomicBoolean();
                }
            };

    /// The places of a class from which it calls others with a monitor held that it took there.
    private static final ClassValue<Set<Place>> LOCKED_PLACES =
            new ClassValue<>() {
                @Override
                protected Set<Place> computeValue(Class<?> type) {
                    return lockedPlaces(type);
                }
            };

    /// A line of a method. Not an instruction, since tools that watch a program put some of their
    /// own in between.
    private record Place(String method, int line) {}

    private int waits;

    /// Where and why the running event cannot be left.
    ///
    /// @param isMonitor whether it is for a monitor; else for a class initialiser or native code
    record Hindrance(StackTraceElement place, boolean isMonitor) {}

    /// What keeps an event from waiting, if it is known.
    Optional<Hindrance> hindrance(PostedEvent event) {
        var passed = PASSED.get(event.code().getClass());
        int period = event.mayLockEntity() ? PERIOD : PERIOD_OF_INSPECTED;
        if (passed.getPlain() && !event.takesMonitors() && (++waits & period - 1) != 0) {
            return Optional.empty();
        }
        var found =
                STACK.walk(frames ->
                        frames.takeWhile(f -> f.getDeclaringClass() != Processes.Worker.class)
                                .filter(f -> f.getDeclaringClass() != Simulation.class)
                                .filter(f -> f.getDeclaringClass() != Kronos.class)
                                .flatMap(f -> hindrance(f).stream())
                                .findFirst());
        if (found.isEmpty()) {
            passed.setPlain(true);
        }
        return found;
    }

    private static Optional<Hindrance> hindrance(StackFrame frame) {
        if (frame.isNativeMethod() || frame.getMethodName().equals("<clinit>")) {
            return Optional.of(new Hindrance(frame.toStackTraceElement(), false));
        }
        var place = new Place(frame.getMethodName(), frame.getLineNumber());
        return LOCKED_PLACES.get(frame.getDeclaringClass()).contains(place)
                ? Optional.of(new Hindrance(frame.toStackTraceElement(), true))
                : Optional.empty();
    }

    /// Whether code that was left at a place holds a monitor.
    ///
    /// @param loader knows the class
    static boolean isLocked(StackTraceElement place, ClassLoader loader) {
        try {
            return LOCKED_PLACES
                    .get(Class.forName(place.getClassName(), false, loader))
                    .contains(new Place(place.getMethodName(), place.getLineNumber()));
        } catch (ClassNotFoundException | LinkageError unknown) {
            return false;
        }
    }

    private static Set<Place> lockedPlaces(Class<?> type) {
        var locked = new HashSet<Place>();
        var free = new HashSet<Place>();
        try (var file = classFile(type)) {
            if (file != null) {
                for (var method : ClassFile.of().parse(file.readAllBytes()).methods()) {
                    method.code().ifPresent(code -> sortCalls(method, code, locked, free));
                }
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            return Set.of();
        }
        locked.removeAll(free); // A line with calls of both kinds tells nothing.
        return locked;
    }

    private static InputStream classFile(Class<?> type) {
        var name = type.getName().replace('.', '/') + ".class";
        return type.getClassLoader() == null
                ? ClassLoader.getSystemResourceAsStream(name)
                : type.getClassLoader().getResourceAsStream(name);
    }

    private static void sortCalls(
            MethodModel method, CodeModel code, Set<Place> locked, Set<Place> free) {
        var name = method.methodName().stringValue();
        var elements = code.elementList();
        var held = new BitSet();
        if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
            held.set(0, elements.size());
        }
        for (var handler : code.exceptionHandlers()) {
            if (releasesMonitor(elements, handler)) {
                held.set(
                        indexOf(elements, handler.tryStart()), indexOf(elements, handler.tryEnd()));
            }
        }
        int line = 0;
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) instanceof LineNumber number) {
                line = number.line();
            } else if (elements.get(i) instanceof InvokeInstruction) {
                (held.get(i) ? locked : free).add(new Place(name, line));
            }
        }
    }

    /// Whether an exception handler is the one that a compiler adds to a `synchronized` block: it
    /// catches all, and first of all leaves the monitor.
    private static boolean releasesMonitor(List<CodeElement> elements, ExceptionCatch handler) {
        return handler.catchType().isEmpty()
                && elements.stream()
                        .skip(indexOf(elements, handler.handler()))
                        .filter(Instruction.class::isInstance)
                        .limit(3)
                        .anyMatch(e -> ((Instruction) e).opcode() == Opcode.MONITOREXIT);
    }

    private static int indexOf(List<CodeElement> elements, Label label) {
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) instanceof LabelTarget target && target.label().equals(label)) {
                return i;
            }
        }
        return elements.size();
    }
}
