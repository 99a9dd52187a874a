package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.ptrace.GuestLauncher;

import java.util.List;
import java.util.stream.IntStream;

/// The user, groups and capabilities of a process (`credentials(7)`), and the rules by which they
/// change.
///
/// @param groups the supplementary groups
public record Credentials(Ids user, Ids group, List<Integer> groups, Capabilities capabilities) {
    /// The one user of a host that is no container.
    public static final Credentials SERVICE_USER =
            new Credentials(
                    Ids.of(GuestLauncher.GUEST_USER_ID),
                    Ids.of(GuestLauncher.GUEST_USER_ID),
                    List.of(),
                    Capabilities.NONE);

    /// The bits of `access(2)`.
    public static final int READ = 4;

    public static final int WRITE = 2;
    public static final int EXECUTE = 1;

    /// The argument that leaves an id as it is.
    public static final int UNCHANGED_ID = -1;

    private static final int ANY_EXECUTE_MASK = 0x49;
    private static final int OWNER_PERMISSION_SHIFT = 6;
    private static final int GROUP_PERMISSION_SHIFT = 3;

    /// The user ids or the group ids. The file system id always equals the effective one.
    public record Ids(int real, int effective, int saved) {
        static Ids of(int id) {
            return new Ids(id, id, id);
        }

        public boolean contains(int id) {
            return id == real || id == effective || id == saved;
        }

        /// As `setresuid(2)`.
        public Ids setRealEffectiveSaved(
                int newReal, int newEffective, int newSaved, boolean isPrivileged) {
            ErrnoException.failIf(
                    !isPrivileged
                            && IntStream.of(newReal, newEffective, newSaved)
                                    .anyMatch(it -> it != UNCHANGED_ID && !contains(it)),
                    Errno.EPERM);
            return new Ids(
                    requestedIdOrCurrent(newReal, real),
                    requestedIdOrCurrent(newEffective, effective),
                    requestedIdOrCurrent(newSaved, saved));
        }

        /// As `setreuid(2)`.
        public Ids afterSetreuid(int newReal, int newEffective, boolean isPrivileged) {
            ErrnoException.failIf(
                    !isPrivileged
                            && newReal != UNCHANGED_ID
                            && newReal != real
                            && newReal != effective,
                    Errno.EPERM);
            boolean saves =
                    newReal != UNCHANGED_ID || newEffective != UNCHANGED_ID && newEffective != real;
            return setRealEffectiveSaved(
                    newReal,
                    newEffective,
                    saves ? requestedIdOrCurrent(newEffective, effective) : UNCHANGED_ID,
                    isPrivileged);
        }

        /// As `setuid(2)`.
        public Ids afterSetuid(int id, boolean isPrivileged) {
            ErrnoException.failIf(id == UNCHANGED_ID, Errno.EINVAL);
            ErrnoException.failIf(!isPrivileged && id != real && id != saved, Errno.EPERM);
            return isPrivileged ? of(id) : new Ids(real, id, saved);
        }
    }

    public Credentials {
        groups = List.copyOf(groups);
    }

    /// Those of the first process of a container.
    public static Credentials forContainerProcess(int user, int group, List<Integer> groups) {
        return new Credentials(Ids.of(user), Ids.of(group), groups, Capabilities.CONTAINER_DEFAULT)
                .afterExecve();
    }

    static int requestedIdOrCurrent(int id, int current) {
        return id == UNCHANGED_ID ? current : id;
    }

    public Credentials withUser(Ids other) {
        return new Credentials(other, group, groups, capabilities.afterUserChange(user, other));
    }

    public Credentials withGroup(Ids other) {
        return new Credentials(user, other, groups, capabilities);
    }

    public Credentials withSupplementaryGroups(List<Integer> others) {
        return new Credentials(user, group, others, capabilities);
    }

    public Credentials withCapabilities(Capabilities others) {
        return new Credentials(user, group, groups, others);
    }

    /// As under `no_new_privs`, set-user-ID and set-group-ID bits have no effect.
    public Credentials afterExecve() {
        return new Credentials(
                new Ids(user.real, user.effective, user.effective),
                new Ids(group.real, group.effective, group.effective),
                groups,
                capabilities.afterExecve(user));
    }

    /// Those by which `access(2)` decides.
    public Credentials asRealUser() {
        var real = Ids.of(user.real);
        return new Credentials(
                real, Ids.of(group.real), groups, capabilities.afterUserChange(user, real));
    }

    boolean isInGroup(int other) {
        return group.effective == other || groups.contains(other);
    }

    /// Whether it may do what only the owner of a file may.
    boolean hasOwnerRights(int owner) {
        return user.effective == owner || capabilities.has(Capabilities.FOWNER);
    }

    /// @param wanted a combination of [#READ], [#WRITE] and [#EXECUTE]
    public boolean mayAccess(Abi.Stat file, int wanted) {
        return mayAccess(
                new Ownership(file.owner(), file.group(), file.mode()),
                FileType.DIRECTORY.matches(file),
                wanted);
    }

    boolean mayAccess(Ownership file, boolean isDirectory, int wanted) {
        if (capabilities.has(Capabilities.DAC_OVERRIDE)) {
            return (wanted & EXECUTE) == 0
                    || isDirectory
                    || (file.permissions() & ANY_EXECUTE_MASK) != 0;
        }
        int shift =
                user.effective == file.owner()
                        ? OWNER_PERMISSION_SHIFT
                        : isInGroup(file.group()) ? GROUP_PERMISSION_SHIFT : 0;
        return (file.permissions() >> shift & wanted) == wanted;
    }

    /// As `kill(2)`.
    public boolean maySignal(Credentials target) {
        return capabilities.has(Capabilities.KILL)
                || IntStream.of(user.real, user.effective)
                        .anyMatch(it -> it == target.user.real || it == target.user.saved);
    }
}
