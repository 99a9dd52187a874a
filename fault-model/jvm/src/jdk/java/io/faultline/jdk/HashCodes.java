package io.faultline.jdk;

import jdk.internal.loader.ClassLoaders;
import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;
import jdk.internal.vm.annotation.Hidden;

import java.util.HashMap;
import java.util.Map;

/// Makes identity hash codes deterministic in simulated programs.
///
/// The JVM assigns a random code on first use and stores it in the object header. The codes affect
/// `HashMap` iteration order and printed output, so this class writes the header itself. A code is
/// derived from the program's seed, the class name, and the number of objects of that class hashed
/// so far. JDK constants, which all programs share, get codes derived from their names. Other
/// shared objects are hashed only in the first run, which does not affect other classes' codes.
///
/// The header also holds the object's age, which a garbage collection can change at any time. So
/// each update is repeated until it succeeds, with a code that was drawn only once.
public final class HashCodes {

    /// The header layout: the position of the hash code, and the tag bits that show whether the
    /// header has moved into an inflated monitor.
    private static final int HASH_SHIFT = 11;

    private static final int HASH_MASK = 0x7FFF_FFFF;
    private static final int TAG_MASK = 3;
    private static final int TAG_UNLOCKED = 1;
    private static final int TAG_INFLATED = 2;

    private static final int GOLDEN_RATIO = 0x9E37_79B9;

    /// The result of [#isHeaderLayoutKnown] once [#fix] has needed it: 1 or -1.
    private static int layoutCheckResult;

    private HashCodes() {}

    /// Gives an object in a static field of the JDK its hash code, unless it has one.
    ///
    /// @param name the hash code of the field's name
    public static void fix(Object constant, int name) {
        if (constant == null || VM.initLevel() < 1 || constant.getClass().isHidden()) {
            return;
        }
        if (layoutCheckResult == 0) {
            layoutCheckResult = isHeaderLayoutKnown() ? 1 : -1;
        }
        if (layoutCheckResult > 0 && writeToHeader(constant, mixBits(name)) && Debugging.IS_ON) {
            DebuggerHashCodes.keepVisible(mixBits(name));
        }
    }

    /// Writes a code into the header of an object.
    ///
    /// @return false if the object has a code already, or its header is in a monitor
    private static boolean writeToHeader(Object object, long code) {
        var unsafe = Unsafe.getUnsafe();
        while (true) {
            long header = unsafe.getLongVolatile(object, 0L);
            if ((header & TAG_MASK) == TAG_INFLATED || (header >>> HASH_SHIFT & HASH_MASK) != 0) {
                return false;
            }
            if (unsafe.compareAndSetLong(object, 0L, header, header | code << HASH_SHIFT)) {
                return true;
            }
        }
    }

    /// Whether no thread holds or waits for the monitor of an object. It may stay false for a while
    /// after the last thread has left.
    public static boolean isUnlocked(Object object) {
        return (Unsafe.getUnsafe().getLong(object, 0L) & TAG_MASK) == TAG_UNLOCKED;
    }

    /// Removes the hash code from an object that another process will use.
    ///
    /// @return false if that is impossible, because its monitor is in use
    public static boolean remove(Object object) {
        if (object == null) {
            return true;
        }
        var unsafe = Unsafe.getUnsafe();
        while (true) {
            long header = unsafe.getLongVolatile(object, 0L);
            if ((header & TAG_MASK) != TAG_UNLOCKED) {
                return false;
            }
            if (unsafe.compareAndSetLong(
                    object, 0L, header, header & ~((long) HASH_MASK << HASH_SHIFT))) {
                return true;
            }
        }
    }

    private static boolean isJdkClass(Class<?> type) {
        var loader = type.getClassLoader();
        return loader == null || loader == ClassLoaders.platformClassLoader();
    }

    /// A lambda of the JDK that captures nothing, such as `Function.identity()`, exists once per
    /// JVM.
    private static boolean isSharedLambda(Class<?> type) {
        return type.isHidden() && isJdkClass(type) && type.getDeclaredFields().length == 0;
    }

    /// Whether this JVM's object header has the layout that this class assumes.
    static boolean isHeaderLayoutKnown() {
        var object = new Object();
        int code = System.identityHashCode(object);
        return code == (int) (Unsafe.getUnsafe().getLong(object, 0L) >>> HASH_SHIFT & HASH_MASK);
    }

    /// Calls the class's `hashCode` override, or else returns the deterministic identity hash code.
    @Hidden
    @InPlaceOf(value = Object.class, except = "java.lang.System")
    public static int hashCode(Object object) {
        return Initialising.hasAnyProgramStarted()
                        && ProgramClasses.inheritsHashCode(object.getClass())
                ? of(object)
                : object.hashCode();
    }

    private static int of(Object object) {
        return Debugging.IS_ON ? hashUnderDebugger(object) : hashFromHeader(object);
    }

    /// Returns the code that the object would have if no debugger had seen it.
    private static int hashUnderDebugger(Object object) {
        var unsafe = Unsafe.getUnsafe();
        long header = unsafe.getLong(object, 0L);
        if ((header & TAG_MASK) == TAG_INFLATED) {
            header = unsafe.getLong(header & ~TAG_MASK);
        }
        int stored = hashFromHeader(object);
        if ((header >>> HASH_SHIFT & HASH_MASK) != 0 && DebuggerHashCodes.isHidden(stored)) {
            var jvm = ProgramThreads.jvm();
            var type = object.getClass();
            if (isSharedLambda(type)) {
                DebuggerHashCodes.setVisibleCode(stored, mixBits(stableClassName(type).hashCode()));
            } else if (jvm != null) {
                DebuggerHashCodes.setVisibleCode(stored, jvm.hashCodes().next(type));
            }
        }
        DebuggerHashCodes.keepVisible(stored);
        return DebuggerHashCodes.visibleCode(stored);
    }

    /// Returns the code in the header of an object, after assigning one if necessary.
    private static int hashFromHeader(Object object) {
        long header = Unsafe.getUnsafe().getLong(object, 0L);
        if ((header & TAG_MASK) == TAG_INFLATED) {
            return hashFromMonitor(object, header & ~TAG_MASK);
        }
        int known = (int) (header >>> HASH_SHIFT & HASH_MASK);
        if (known != 0) {
            return known;
        }
        var jvm = ProgramThreads.jvm();
        var type = object.getClass();
        boolean isShared = isSharedLambda(type);
        if (jvm == null && !isShared) {
            return System.identityHashCode(object);
        }
        int code =
                isShared ? mixBits(stableClassName(type).hashCode()) : jvm.hashCodes().next(type);
        return writeToHeader(object, code) ? code : System.identityHashCode(object);
    }

    /// An object that was waited on, contended, or locked by a thread that paused has its header in
    /// the first word of its monitor (`ObjectMonitor::_metadata` in HotSpot). The JVM may deflate
    /// the monitor meanwhile, which moves the header back.
    private static int hashFromMonitor(Object object, long monitor) {
        var unsafe = Unsafe.getUnsafe();
        long header = unsafe.getLong(monitor);
        var jvm = ProgramThreads.jvm();
        if (jvm != null
                && (header & TAG_MASK) == TAG_UNLOCKED
                && (header >>> HASH_SHIFT & HASH_MASK) == 0) {
            long code = jvm.hashCodes().next(object.getClass());
            while ((header >>> HASH_SHIFT & HASH_MASK) == 0
                    && unsafe.getLongVolatile(object, 0L) == (monitor | TAG_INFLATED)
                    && !unsafe.compareAndSetLong(
                            null, monitor, header, header | code << HASH_SHIFT)) {
                header = unsafe.getLongVolatile(null, monitor);
            }
            writeToHeader(object, code);
        }
        return System.identityHashCode(object);
    }

    /// Hashes a JDK enum constant by class name and ordinal. All programs share the constant, so
    /// its code must depend neither on a seed nor on the JVM's randomness.
    private static int hashJdkEnum(Enum<?> constant) {
        return mixBits(
                constant.getDeclaringClass().getName().hashCode()
                        + constant.ordinal() * GOLDEN_RATIO);
    }

    private static int mixBits(int number) {
        int code = (number ^ number >>> 16) * 0x45D9_F3B;
        code = (code ^ code >>> 16) & HASH_MASK;
        return code == 0 ? 1 : code;
    }

    @InPlaceOf(value = System.class, except = "java.lang.WeakPairMap")
    public static int identityHashCode(Object object) {
        if (object == null) {
            return 0;
        }
        if (object instanceof InstrumentingLoader) {
            fix(object, 1); // A program's loader is hashed when it is created, for its name.
        }
        if (object instanceof Enum<?> constant && isJdkClass(object.getClass())) {
            return hashJdkEnum(constant);
        }
        return object instanceof Class<?> || object instanceof Module
                ? object.hashCode()
                : Initialising.hasAnyProgramStarted()
                        ? of(object)
                        : System.identityHashCode(object);
    }

    @AddedTo(Class.class)
    public static int hashCode(Class<?> type) {
        return ProgramClasses.hashCode(type);
    }

    @AddedTo(Module.class)
    public static int hashCode(Module module) {
        return module.isNamed() ? module.getName().hashCode() : 1;
    }

    /// Returns the name of a class, without the address suffix of a hidden class.
    static String stableClassName(Class<?> type) {
        var name = type.getName();
        int end = name.lastIndexOf('/');
        return end < 0 ? name : name.substring(0, end);
    }

    /// Generates one program's hash codes. It uses no lambdas, since linking one needs hash codes.
    static final class Generator {
        private final int seed;
        private final Map<String, Integer> countsByClassName = new HashMap<>();

        Generator(long seed) {
            this.seed = (int) seed;
        }

        int next(Class<?> type) {
            var name = stableClassName(type);
            int count = countsByClassName.getOrDefault(name, 0);
            countsByClassName.put(name, count + 1);
            return mixBits(seed ^ name.hashCode() + count * GOLDEN_RATIO);
        }
    }
}
