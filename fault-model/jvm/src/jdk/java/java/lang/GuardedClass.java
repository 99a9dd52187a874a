package java.lang;

import static java.lang.ClassGuards.INIT_PENDING;
import static java.lang.ClassGuards.LAMBDA_UNLINKED;
import static java.lang.ClassGuards.SUPERTYPE_INIT_PENDING;

import io.faultline.jdk.ClassReuse.GuardedFile;
import io.faultline.jdk.HashCodes;

import jdk.internal.misc.GuardedUnsafe;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.Hidden;

import java.lang.invoke.GuardedMembers;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The initialisation state of an application class that is reused by successive simulated
/// processes. Faultline initialises the class instead of the JVM, by the procedure of JVMS 5.5, and
/// resets it to the uninitialised state between processes.
///
/// Where the JVM would block a thread or report an earlier failure, the run is invalidated instead,
/// and repeated with ordinary classes.
final class GuardedClass {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long MODIFIERS_OFFSET = UNSAFE.objectFieldOffset(Field.class, "modifiers");
    private static final long TRUSTED_FINAL_OFFSET =
            UNSAFE.objectFieldOffset(Field.class, "trustedFinal");
    private static final StackWalker WALKER =
            StackWalker.getInstance(
                    Set.of(
                            StackWalker.Option.SHOW_HIDDEN_FRAMES,
                            StackWalker.Option.RETAIN_CLASS_REFERENCE));

    /// The class that the JVM is initialising at the request of [#prepare], or null.
    private static GuardedClass classBeingPrepared;

    final Class<?> type;
    final GuardedFile file;

    /// The loader of the process, which may be the parent of this class's loader.
    final ReusedLoader loader;

    /// Whether the program has defined the class itself, so that the next process must not find it
    /// before it does the same.
    final boolean isGeneratedByProgram;

    /// Whether it is generated, but not yet by the running process.
    boolean isGeneratedOnlyByEarlierProcess;

    /// The only instance of a lambda that captures nothing.
    Object lambdaInstance;

    private final StaticValues staticsSnapshot;

    /// The superclass and the interfaces with default methods, in order of initialisation.
    private final List<GuardedClass> supertypesToInitialiseFirst = new ArrayList<>();

    /// All supertypes that have an initialiser.
    private final List<GuardedClass> ancestorsWithInitialiser = new ArrayList<>();

    private final Map<String, Class<?>> declaringClasses = new HashMap<>();
    private Object initialiserMethod;
    private boolean isPrepared;
    private boolean isInitialiserRequested;
    private boolean hasInitialiserFailed;
    private Thread initialisingThread;

    /// Takes charge of a class that the JVM has just defined.
    GuardedClass(
            Class<?> type, GuardedFile file, ReusedLoader loader, boolean isGeneratedByProgram) {
        this.type = type;
        this.file = file;
        this.loader = loader;
        this.isGeneratedByProgram = isGeneratedByProgram;
        this.staticsSnapshot = new StaticValues(type, file.staticFields());
        var parent = of(type.getSuperclass());
        if (parent != null) {
            supertypesToInitialiseFirst.add(parent);
            addAncestor(parent);
        }
        addInterfaces(type);
        type.faultlineGuarded = this;
        type.faultlineState = initialState();
    }

    private void addInterfaces(Class<?> subtype) {
        for (var implemented : subtype.getInterfaces0()) {
            var guarded = of(implemented);
            if (guarded != null) {
                addInterfaces(implemented);
                addAncestor(guarded);
                if (guarded.file.hasDefaultMethods()
                        && !type.isInterface()
                        && !supertypesToInitialiseFirst.contains(guarded)) {
                    supertypesToInitialiseFirst.add(guarded);
                }
            }
        }
    }

    private void addAncestor(GuardedClass supertype) {
        for (var ancestor : supertype.ancestorsWithInitialiser) {
            if (!ancestorsWithInitialiser.contains(ancestor)) {
                ancestorsWithInitialiser.add(ancestor);
            }
        }
        if (supertype.file.hasInitialiser() && !ancestorsWithInitialiser.contains(supertype)) {
            ancestorsWithInitialiser.add(supertype);
        }
    }

    private int initialState() {
        return INIT_PENDING | SUPERTYPE_INIT_PENDING | (type.isHidden() ? LAMBDA_UNLINKED : 0);
    }

    /// Returns null for an ordinary class, and for null.
    static GuardedClass of(Class<?> type) {
        return type == null ? null : (GuardedClass) type.faultlineGuarded;
    }

    static boolean isGeneratedOnlyByEarlierProcess(Class<?> type) {
        return type != null
                && type.faultlineGuarded instanceof GuardedClass it
                && it.isGeneratedOnlyByEarlierProcess;
    }

    /// Initialises the class that declares a static member.
    @Hidden
    @DontInline
    static void initialiseDeclarer(Class<?> type, String member) {
        var named = of(type);
        var declarer =
                named.file.memberSignatures().contains(member)
                        ? type
                        : named.declaringClassOf(member);
        if (ClassGuards.isInitialisationPending(declarer)) {
            initialise(declarer);
        }
        for (int i = 0; i < named.ancestorsWithInitialiser.size(); i++) {
            if (ClassGuards.isInitialisationPending(named.ancestorsWithInitialiser.get(i).type)) {
                return;
            }
        }
        type.faultlineState &= ~SUPERTYPE_INIT_PENDING;
    }

    private Class<?> declaringClassOf(String member) {
        var declarer = declaringClasses.get(member);
        if (declarer == null) {
            declarer = resolveDeclaringClass(type, member, member.indexOf('(') < 0);
            declaringClasses.put(member, declarer);
        }
        return declarer;
    }

    /// JVMS 5.4.3.2 and 5.4.3.3; null if no guarded class declares the member.
    private static Class<?> resolveDeclaringClass(Class<?> type, String member, boolean isField) {
        var guarded = of(type);
        if (guarded == null) {
            return null;
        }
        if (guarded.file.memberSignatures().contains(member)) {
            return type;
        }
        if (isField) {
            for (var implemented : type.getInterfaces0()) {
                var declarer = resolveDeclaringClass(implemented, member, true);
                if (declarer != null) {
                    return declarer;
                }
            }
        }
        return resolveDeclaringClass(type.getSuperclass(), member, isField);
    }

    /// Repeats the visible effects of linking a lambda: its interfaces are initialised, and its
    /// class gets the next number.
    @Hidden
    @DontInline
    @SuppressWarnings("PMD.UnusedReturnValue") // Asking for the name assigns the number.
    static void link(Class<?> type, Object constant) {
        NativeFrames.unknown(type);
        type.getName();
        of(type).lambdaInstance = constant;
        type.faultlineState &= ~LAMBDA_UNLINKED;
    }

    @Hidden
    @DontInline
    static void initialise(Class<?> type) {
        var guarded = of(type);
        if (ClassGuards.isInitialisationPending(type)
                && guarded.initialisingThread != Thread.currentThread()
                && guarded != classBeingPrepared) {
            guarded.initialise();
        }
    }

    @Hidden
    private void initialise() {
        if (initialisingThread != null || hasInitialiserFailed || isGeneratedOnlyByEarlierProcess) {
            throw loader.reportDivergence(type.getName());
        }
        if (classBeingPrepared != null) {
            loader.reuseCallbacks
                    .retire(); // Flight Recorder needs it to register an event, but only once.
        }
        prepare();
        initialisingThread = Thread.currentThread();
        hasInitialiserFailed = true;
        Continuation.pin(); // As the JVM's own frames would.
        try {
            for (int i = 0; i < supertypesToInitialiseFirst.size(); i++) {
                initialise(supertypesToInitialiseFirst.get(i).type);
            }
            if (file.hasInitialiser()) {
                runInitialiser();
            }
            hasInitialiserFailed = false;
            type.faultlineState &= ~INIT_PENDING;
        } finally {
            Continuation.unpin();
            initialisingThread = null;
        }
    }

    @Hidden
    @SuppressWarnings("PMD.AvoidCatchingThrowable") // JVMS 5.5, step 11.
    private void runInitialiser() {
        isInitialiserRequested = true;
        try {
            GuardedMembers.call(initialiserMethod);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /// Lets the JVM initialise the class, which skips the program's initialiser.
    @Hidden
    @SuppressWarnings("PMD.UnusedAssignment") // The JVM calls `isInitialiserDue` in between.
    private void prepare() {
        if (!isPrepared) {
            for (int i = 0; i < supertypesToInitialiseFirst.size(); i++) {
                supertypesToInitialiseFirst.get(i).prepare();
            }
            var outer = classBeingPrepared;
            classBeingPrepared = this;
            try {
                GuardedUnsafe.initialiseInJvm(type);
            } finally {
                classBeingPrepared = outer;
            }
            isPrepared = true;
        }
    }

    /// Whether [#runInitialiser] is the caller. Otherwise the JVM is, and its frame is the only way
    /// to get hold of a static initialiser.
    boolean isInitialiserDue() {
        if (isInitialiserRequested) {
            isInitialiserRequested = false;
            return true;
        }
        initialiserMethod =
                GuardedMembers.resolveStaticMethod(type, WALKER.walk(this::callingMethod));
        if (classBeingPrepared != this) {
            loader.reuseCallbacks
                    .invalidateRun(); // The JVM needs the class where there is no guard.
        }
        return false;
    }

    private Object callingMethod(Stream<StackWalker.StackFrame> frames) {
        var own = frames.filter(frame -> frame.getDeclaringClass() == type).findFirst();
        return ((ClassFrameInfo) own.orElseThrow()).classOrMemberName;
    }

    boolean wasOriginallyFinal(String name) {
        for (var field : file.staticFields()) {
            if (field.wasOriginallyFinal() && field.name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    void restoreFinalModifiers(Field... fields) {
        for (var field : fields) {
            if (Modifier.isStatic(field.getModifiers()) && wasOriginallyFinal(field.getName())) {
                UNSAFE.putInt(field, MODIFIERS_OFFSET, field.getModifiers() | Modifier.FINAL);
                UNSAFE.putBoolean(field, TRUSTED_FINAL_OFFSET, true);
            }
        }
    }

    /// Returns the class, and what the JDK caches in it, to the state after its definition.
    ///
    /// @return false if an identity hash code could not be removed
    boolean reset() {
        staticsSnapshot.restore();
        hasInitialiserFailed = false;
        isGeneratedOnlyByEarlierProcess = isGeneratedByProgram;
        type.faultlineState = initialState();
        type.cachedConstructor = null;
        type.reflectionData = null;
        type.genericInfo = null;
        type.enumConstants = null;
        type.enumConstantDirectory = null;
        type.annotationData = null;
        type.annotationType = null;
        type.classValueMap = null;
        if (type.isHidden()) {
            type.name = null;
        }
        return HashCodes.remove(lambdaInstance) && HashCodes.remove(type.protectionDomain);
    }
}
