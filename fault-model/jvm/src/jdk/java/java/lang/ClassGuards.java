package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/// Run-time checks that trigger the initialisation of classes that are reused across runs.
///
/// The JVM initialises a class only once, so Faultline initialises each [GuardedClass] itself, once
/// per simulated process. Instrumented code and replaced native methods call these guards wherever
/// the JVM would initialise an ordinary class.
///
/// The JDK calls this class while it boots, so it must not have a static initialiser.
public final class ClassGuards {

    /// Bits of `Class.faultlineState`, which is 0 for an ordinary class. The first says that the
    /// running process has not finished initialising the class.
    static final int INIT_PENDING = 1;

    /// An initialiser of a supertype may be pending, so an inherited member must be resolved.
    static final int SUPERTYPE_INIT_PENDING = 2;

    /// The process has not yet created a lambda of this class.
    static final int LAMBDA_UNLINKED = 4;

    /// Whether this JVM has ever defined a guarded class.
    static boolean hasDefinedGuardedClass;

    private ClassGuards() {}

    /// Precedes `new`, and an access to a static member of the calling class.
    @Hidden
    @ForceInline
    public static void use(Class<?> type) {
        if ((type.faultlineState & INIT_PENDING) != 0) {
            GuardedClass.initialise(type);
        }
    }

    /// Precedes an access to a static member, which the named class may have inherited.
    ///
    /// @param member its name and descriptor
    @Hidden
    @ForceInline
    public static void use(Class<?> type, String member) {
        if ((type.faultlineState & (INIT_PENDING | SUPERTYPE_INIT_PENDING)) != 0) {
            GuardedClass.initialiseDeclarer(type, member);
        }
    }

    /// Follows the creation of a lambda that captures values.
    @Hidden
    @ForceInline
    public static void lambda(Object lambda) {
        if ((lambda.getClass().faultlineState & LAMBDA_UNLINKED) != 0) {
            GuardedClass.link(lambda.getClass(), null);
        }
    }

    /// Follows a call site that always returns the same lambda.
    @Hidden
    @ForceInline
    public static void constantLambda(Object lambda) {
        if ((lambda.getClass().faultlineState & LAMBDA_UNLINKED) != 0) {
            GuardedClass.link(lambda.getClass(), lambda);
        }
    }

    /// Begins each static initialiser, which returns at once unless this is true.
    @Hidden
    public static boolean isInitialiserDue(Class<?> type) {
        return GuardedClass.of(type).isInitialiserDue();
    }

    /// Precedes an instruction whose result the JVM would keep for later processes.
    public static void retire() {
        var loader = ReusedLoader.here();
        if (loader != null) {
            loader.reuseCallbacks.retire();
        }
    }

    /// Whether a class is guarded, and the process has not finished initialising it.
    public static boolean isInitialisationPending(Class<?> type) {
        return type != null && (type.faultlineState & INIT_PENDING) != 0;
    }

    /// Whether a static field is final in the original class file, but not in the guarded one.
    public static boolean wasOriginallyFinal(Class<?> type, String field) {
        return type.faultlineGuarded instanceof GuardedClass it && it.wasOriginallyFinal(field);
    }

    /// Backs `Unsafe.ensureClassInitialized`, which reflection and method handles use.
    @Hidden
    public static void ensureInitialised(Class<?> type) {
        NativeFrames.ensureClassInitialized0(type);
    }

    /// The JVM is about to call a member of a class natively, where no guard runs.
    public static void invalidateRunIfUninitialised(Class<?> type) {
        if (isInitialisationPending(type)) {
            GuardedClass.of(type).loader.reuseCallbacks.invalidateRun();
        }
    }

    @Hidden
    @ForceInline
    @InPlaceOf(Unsafe.class)
    public static Object allocateInstance(Unsafe unsafe, Class<?> type)
            throws InstantiationException {
        if (type != null) {
            ClassInitialisers.await(type);
        }
        if (isInitialisationPending(type)) {
            initialiseToAllocate(type);
        }
        return unsafe.allocateInstance(type);
    }

    @Hidden
    private static void initialiseToAllocate(Class<?> type) {
        if ((type.faultlineState & LAMBDA_UNLINKED) != 0) {
            NativeFrames.unknown(type);
        } else if (!Modifier.isAbstract(type.getModifiers())) {
            NativeFrames.allocateInstance(type);
        }
    }

    @Hidden
    @InPlaceOf(Class.class)
    public static Class<?> forName0(
            String name, boolean initialise, ClassLoader loader, Class<?> caller)
            throws ClassNotFoundException {
        if (ProgramAgents.isSharedLoader(loader)) {
            return Class.forName0(name, initialise, loader, caller);
        }
        if (hasDefinedGuardedClass) {
            ProxyNames.checkNoRenamedProxy(name);
        }
        var type = Class.forName0(name, false, loader, caller);
        if (initialise) {
            ClassInitialisers.await(type);
        }
        var element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        if (GuardedClass.isGeneratedOnlyByEarlierProcess(element)) {
            NativeFrames.forName0(loader, element.getName());
        }
        if (initialise && type.faultlineGuarded == null) {
            return Class.forName0(name, true, loader, caller);
        }
        if (initialise && isInitialisationPending(type)) {
            NativeFrames.forName0(type);
        }
        return type;
    }

    /// Reflection shows the original modifiers, and refuses to write a final field.
    @Hidden
    @InPlaceOf(Class.class)
    public static Field[] getDeclaredFields0(Class<?> type, boolean publicOnly) {
        var fields = type.getDeclaredFields0(publicOnly);
        if (type.faultlineGuarded != null) {
            GuardedClass.of(type).restoreFinalModifiers(fields);
        }
        return fields;
    }
}
