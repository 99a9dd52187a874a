package io.faultline.kernel;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Woven;

import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Notices that the class of an entity was compiled without the weaver, so that its methods run at
/// once instead of being posted.
///
/// Such a class posts nothing and calls nothing that could say so by itself. But sooner or later
/// one of its methods is on the stack when the kernel is called, or when a run breaks down. So the
/// check looks at the stack of the first calls of a run, then ever more seldom, and of what ends
/// it; to all other calls it costs a decrement.
final class WovenCheck {

    private static final int LOOKS = 48;
    private static final int FRAMES = 32;
    private static final String OF_PROGRAMS = "java.lang.ProgramThreads";

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /// Without the methods, which take several times longer to tell.
    private static final StackWalker CLASSES =
            StackWalker.getInstance(
                    Set.of(
                            StackWalker.Option.RETAIN_CLASS_REFERENCE,
                            StackWalker.Option.DROP_METHOD_INFO));

    private static final ClassValue<Boolean> IS_UNWOVEN =
            new ClassValue<>() {
                @Override
                protected Boolean computeValue(Class<?> type) {
                    return type.isAnnotationPresent(Entity.class)
                            && type.getDeclaredAnnotation(Woven.class) == null
                            && !type.isInterface();
                }
            };

    /// The first unwoven entity class among what the code of a lambda or of another class has at
    /// hand.
    private static final ClassValue<Optional<Class<?>>> UNWOVEN_AT_HAND =
            new ClassValue<>() {
                @Override
                protected Optional<Class<?>> computeValue(Class<?> code) {
                    return Arrays.stream(code.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()))
                            .<Class<?>>map(field -> field.getType())
                            .filter(IS_UNWOVEN::get)
                            .findFirst();
                }
            };

    private int looks;

    void stop() {
        looks = LOOKS;
    }

    /// Looks at the stack, if it has not done so often enough.
    void look() {
        if (looks == LOOKS) {
            return;
        }
        looks++;
        if (CLASSES.walk(WovenCheck::firstUnwoven).isPresent()) {
            STACK.walk(WovenCheck::firstUnwoven)
                    .ifPresent(f -> {
                        throw new NotWoven(f.getDeclaringClass(), f.getMethodName(), null);
                    });
        }
    }

    private static Optional<StackFrame> firstUnwoven(Stream<StackFrame> frames) {
        return frames.takeWhile(WovenCheck::isInEvent)
                .limit(FRAMES)
                .filter(frame -> IS_UNWOVEN.get(frame.getDeclaringClass()))
                .findFirst();
    }

    /// Programs that run as they are, below the [class][#OF_PROGRAMS] through which they call the
    /// model, are no entities. To ask their classes for annotations would load more of them, by a
    /// loader that the thread of the program may hold.
    private static boolean isInEvent(StackFrame frame) {
        var type = frame.getDeclaringClass();
        return type != Processes.Worker.class && !type.getName().equals(OF_PROGRAMS);
    }

    /// Fails if nothing was ever posted to a run, and those who set it up or run it make use of an
    /// unwoven entity.
    ///
    /// @param setUpBy the class of the code that set it up; null if there was none
    static void nothingToRun(Class<?> setUpBy) {
        var runBy =
                STACK.walk(frames ->
                        frames.<Class<?>>map(StackFrame::getDeclaringClass)
                                .filter(type -> type.getPackage() != Simulation.class.getPackage())
                                .findFirst());
        Stream.concat(Stream.ofNullable(setUpBy), runBy.stream())
                .flatMap(WovenCheck::mentioned)
                .filter(IS_UNWOVEN::get)
                .findFirst()
                .ifPresent(type -> {
                    throw new NotWoven(type, null, null);
                });
    }

    /// The classes that the class file of another names; for a lambda, of the one that it is in.
    private static Stream<Class<?>> mentioned(Class<?> type) {
        var name = type.getName();
        int lambda = name.indexOf("$$Lambda");
        var file = (lambda < 0 ? name : name.substring(0, lambda)).replace('.', '/') + ".class";
        var loader = type.getClassLoader();
        if (loader == null) {
            return Stream.empty();
        }
        try (var in = loader.getResourceAsStream(file)) {
            if (in == null) {
                return Stream.empty();
            }
            var names = new ArrayList<String>();
            for (var entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
                if (entry instanceof ClassEntry named) {
                    names.add(named.asInternalName().replace('/', '.'));
                }
            }
            return names.stream()
                    .filter(named -> !named.startsWith("java.") && !named.startsWith("["))
                    .flatMap(named -> load(named, loader));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Stream.empty();
        }
    }

    /// Fails if code that was to post something, but did not, has an unwoven entity at hand.
    static void postedNothing(Runnable code) {
        UNWOVEN_AT_HAND
                .get(code.getClass())
                .ifPresent(type -> {
                    throw new NotWoven(type, null, null);
                });
    }

    /// The reason for an exception: that an unwoven entity is on its stack, if there is one, or
    /// else the exception itself.
    ///
    /// @param code what was running, which knows the classes on the stack
    static Throwable reason(Throwable thrown, Object code) {
        if (thrown instanceof NotWoven) {
            return thrown;
        }
        var loader = code.getClass().getClassLoader();
        return Arrays.stream(thrown.getStackTrace())
                .flatMap(frame ->
                        load(frame.getClassName(), loader)
                                .filter(IS_UNWOVEN::get)
                                .map(c -> new NotWoven(c, frame.getMethodName(), thrown)))
                .findFirst()
                .map(Throwable.class::cast)
                .orElse(thrown);
    }

    private static Stream<Class<?>> load(String name, ClassLoader loader) {
        try {
            return Stream.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError absent) {
            return Stream.empty();
        }
    }

    /// Says which class was not woven, and what to do.
    private static final class NotWoven extends IllegalStateException {
        private static final long serialVersionUID = 1;

        NotWoven(Class<?> type, String method, Throwable cause) {
            super(
                    "@Entity "
                            + type.getName()
                            + " was compiled without the weaver, so its methods run immediately"
                            + " instead of as events"
                            + (method == null
                                    ? ""
                                    : " (seen in " + type.getSimpleName() + "." + method + ")")
                            + ": compile it with javac and faultline-weaver on the annotation"
                            + " processor path; if an IDE compiled it, run mvn clean test-compile",
                    cause);
        }
    }
}
