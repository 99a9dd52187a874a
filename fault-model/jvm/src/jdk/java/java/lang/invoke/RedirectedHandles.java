package java.lang.invoke;

import static java.lang.invoke.MethodHandles.Lookup.IMPL_LOOKUP;
import static java.lang.invoke.MethodType.methodType;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.ProcessStatics;

import jdk.internal.vm.annotation.Hidden;

import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.Redirections.Replacement;
import java.lang.invoke.Redirections.Slot;

/// Makes a method handle for a [JDK member that Faultline replaces][Redirections] run the
/// replacement, while it still reveals the original member.
///
/// Every indirect use of a member passes through these methods: `Lookup`, handle constants, method
/// references, and the accessors of `Method`, `Constructor` and `Field`. The JDK shares those
/// accessors among all processes, so the result does not depend on the calling thread.
public final class RedirectedHandles {

    /// `Reinitialiser.METHOD_NAME`.
    private static final String REINITIALISE_METHOD = "faultline$initialise";

    private RedirectedHandles() {}

    @Hidden
    @InPlaceOf(Lookup.class)
    public static MethodHandle getDirectMethodCommon(
            Lookup lookup,
            byte kind,
            Class<?> named,
            MemberName method,
            boolean restricts,
            Lookup caller)
            throws IllegalAccessException {
        return redirect(lookup.getDirectMethodCommon(kind, named, method, restricts, caller), kind);
    }

    @Hidden
    @InPlaceOf(Lookup.class)
    public static MethodHandle getDirectConstructorCommon(
            Lookup lookup, Class<?> named, MemberName constructor) throws IllegalAccessException {
        return redirect(
                lookup.getDirectConstructorCommon(named, constructor),
                MethodHandleInfo.REF_newInvokeSpecial);
    }

    @Hidden
    @InPlaceOf(Lookup.class)
    public static MethodHandle getDirectFieldCommon(
            Lookup lookup, byte kind, Class<?> named, MemberName field)
            throws IllegalAccessException {
        return redirect(lookup.getDirectFieldCommon(kind, named, field), kind);
    }

    /// The JDK itself uses variable handles for some per-process fields, so those stay as they are.
    @Hidden
    @InPlaceOf(Lookup.class)
    public static VarHandle getFieldVarHandleCommon(
            Lookup lookup, byte get, byte put, Class<?> named, MemberName getter, MemberName setter)
            throws IllegalAccessException {
        var original = lookup.getFieldVarHandleCommon(get, put, named, getter, setter);
        if (!(Redirections.targetOf(getter, get) instanceof Replacement)) {
            return original;
        }
        var type = original.varType();
        var read = getDirectFieldCommon(lookup, get, named, getter);
        return MethodHandles.filterValue(
                original, MethodHandles.identity(type), MethodHandles.dropArguments(read, 0, type));
    }

    private static MethodHandle redirect(MethodHandle original, int kind) {
        var member = original.internalMemberName();
        var target = member == null ? null : Redirections.targetOf(member, kind);
        if (target == null) {
            return original;
        }
        try {
            var plain = original.asFixedArity();
            var handle =
                    target instanceof Slot slot
                            ? perProcessFieldHandle(plain, member.getDeclaringClass(), slot)
                            : replacementHandle(
                                    plain, (Replacement) target, member.isConstructor());
            return MethodHandleImpl.makeWrappedMember(
                            handle.asType(plain.type()), member, original.isInvokeSpecial())
                    .withVarargs(original.isVarargsCollector());
        } catch (ReflectiveOperationException e) {
            throw new InternalError(e);
        }
    }

    private static MethodHandle replacementHandle(
            MethodHandle original, Replacement replacement, boolean isConstructor)
            throws ReflectiveOperationException {
        var owner = Class.forName(replacement.owner(), false, null);
        var type = MethodType.fromDescriptor(replacement.descriptor(), null);
        var handle =
                isConstructor
                        ? IMPL_LOOKUP.findConstructor(owner, type)
                        : IMPL_LOOKUP.findStatic(owner, replacement.name(), type).asFixedArity();
        return replacement.forPrograms()
                ? MethodHandles.guardWithTest(
                        IMPL_LOOKUP.findStatic(
                                ProgramThreads.class, "isHere", methodType(boolean.class)),
                        handle.asType(original.type()),
                        original)
                : handle;
    }

    /// Does what `PerProcessStatics` emits for an instruction.
    private static MethodHandle perProcessFieldHandle(
            MethodHandle original, Class<?> declarer, Slot slot)
            throws ReflectiveOperationException {
        var store = Class.forName(slot.store(), false, null);
        var type = original.type();
        boolean reads = type.parameterCount() == 0;
        var access =
                IMPL_LOOKUP.findStatic(
                        store,
                        reads ? "get" : "put",
                        methodType(reads ? Object.class : boolean.class, Object.class, int.class));
        access = MethodHandles.insertArguments(access, 1, slot.index());
        access =
                reads
                        ? MethodHandles.filterReturnValue(
                                original.asType(methodType(Object.class)), access)
                        : MethodHandles.guardWithTest(
                                access.asType(type.changeReturnType(boolean.class)),
                                MethodHandles.empty(type),
                                original);
        // An explicit cast reads a primitive field that was never written as zero.
        access = MethodHandles.explicitCastArguments(access, type);
        return store == ProcessStatics.class
                ? MethodHandles.foldArguments(
                        access,
                        IMPL_LOOKUP.findStatic(
                                declarer, REINITIALISE_METHOD, methodType(void.class)))
                : access;
    }
}
