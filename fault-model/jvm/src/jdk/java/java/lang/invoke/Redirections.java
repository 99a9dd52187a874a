package java.lang.invoke;

import java.util.HashMap;
import java.util.Map;

/// The run-time lookup table from JDK members to Faultline's replacements, used to redirect method
/// handles and reflection. The JDK patcher generates the rows from the `@InPlaceOf` annotations and
/// the per-process static fields.
///
/// The JDK needs this class to link its first lambda, so it must not contain one.
final class Redirections {

    /// By the name of the declaring class, then by name and descriptor. A per-process field has no
    /// descriptor.
    private static final Map<String, Map<String, Target>> TARGETS_BY_CLASS_AND_MEMBER =
            new HashMap<>();

    sealed interface Target {}

    /// A static method or a constructor that runs instead of a member.
    ///
    /// @param forPrograms whether other threads than those of programs use the original
    record Replacement(String owner, String name, String descriptor, boolean forPrograms)
            implements Target {}

    /// The place where each process keeps its value of a static field.
    record Slot(String store, int index) implements Target {}

    static {
        register();
    }

    private Redirections() {}

    /// Calls [#add] and [#addPerProcess] for each row. `RedirectionTable` supplies the body.
    private static native void register();

    static void add(
            String type,
            String member,
            String owner,
            String name,
            String descriptor,
            boolean forPrograms) {
        targetsByMember(type).put(member, new Replacement(owner, name, descriptor, forPrograms));
    }

    static void addPerProcess(String type, String field, String store, int index) {
        targetsByMember(type).put(field, new Slot(store, index));
    }

    private static Map<String, Target> targetsByMember(String type) {
        TARGETS_BY_CLASS_AND_MEMBER.putIfAbsent(type, new HashMap<>());
        return TARGETS_BY_CLASS_AND_MEMBER.get(type);
    }

    /// Returns null if a member is not redirected.
    ///
    /// @param kind how the member is referred to (JVMS 5.4.3.5)
    static Target targetOf(MemberName member, int kind) {
        var type = member.getDeclaringClass();
        if (isHashCode(member) && (type == Object.class || type.isInterface())) {
            return kind == MethodHandleInfo.REF_invokeSpecial
                    ? TARGETS_BY_CLASS_AND_MEMBER
                            .get("java.lang.System")
                            .get("identityHashCode(Ljava/lang/Object;)I")
                    : TARGETS_BY_CLASS_AND_MEMBER.get("java.lang.Object").get("hashCode()I");
        }
        // Asking a hidden class for its name would give it a number.
        var members =
                type.isHidden() || !isJdkClass(type)
                        ? null
                        : TARGETS_BY_CLASS_AND_MEMBER.get(type.getName());
        if (members == null) {
            return null;
        }
        if (!member.isField()) {
            return members.get(member.getName().concat(member.getMethodDescriptor()));
        }
        var read =
                kind == MethodHandleInfo.REF_getStatic
                        ? members.get(
                                member.getName().concat(member.getFieldType().descriptorString()))
                        : null;
        return read == null ? members.get(member.getName()) : read;
    }

    private static boolean isHashCode(MemberName member) {
        return member.isMethod()
                && !member.isStatic()
                && "hashCode".equals(member.getName())
                && "()I".equals(member.getMethodDescriptor());
    }

    static boolean isJdkClass(Class<?> type) {
        return ProgramAgents.isSharedLoader(type.getClassLoader());
    }
}
