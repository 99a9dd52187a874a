package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.RealSystem;

import java.io.File;

/// The operations of a [GuestFileSystem] that change the attributes of a file.
public record AttributeOperations(GuestFileSystem fileSystem, HostFiles files) {
    public void setPermissions(FileHandle file, int mode) {
        var node = file.node();
        int permissions = mode & GuestFileSystem.PERMISSION_MASK;
        if (node.ownership != null) {
            fileSystem.requireWritable(file.mount());
            ErrnoException.failIf(
                    !fileSystem.mounts().callerCredentials().hasOwnerRights(node.ownership.owner()),
                    Errno.EPERM);
            applyAttributeChange(
                    file, () -> node.ownership = node.ownership.withPermissions(permissions));
            return;
        }
        if ((mode & HostFiles.OWNER_EXECUTE) == 0 && new File(file.path()).isDirectory()) {
            files.onDirectoryModeSet(mode);
        }
        int marked = permissions | node.specialType().map(GuestFileSystem::markerBit).orElse(0);
        var real = fileSystem.realSystem();
        applyAttributeChange(
                file,
                () ->
                        real.checkedCall(
                                SystemCall.FCHMODAT,
                                RealSystem.AT_FDCWD,
                                real.storePath(file.path()),
                                marked));
    }

    /// As `chown(2)`. Outside a container, the one user owns all files that can be changed.
    public void setOwner(FileHandle file, int owner, int group) {
        var caller = fileSystem.mounts().callerCredentials();
        var node = file.node();
        var before =
                node.ownership == null
                        ? new Ownership(GuestLauncher.GUEST_USER_ID, GuestLauncher.GUEST_USER_ID, 0)
                        : node.ownership;
        var after =
                new Ownership(
                        Credentials.requestedIdOrCurrent(owner, before.owner()),
                        Credentials.requestedIdOrCurrent(group, before.group()),
                        before.permissions());
        boolean isPermitted =
                caller.capabilities().has(Capabilities.CHOWN)
                        || owner == Credentials.UNCHANGED_ID && group == Credentials.UNCHANGED_ID
                        || caller.user().effective() == before.owner()
                                && after.owner() == before.owner()
                                && (after.group() == before.group()
                                        || caller.isInGroup(after.group()));
        ErrnoException.failIf(!isPermitted && !fileSystem.point().isReadOnly(), Errno.EPERM);
        applyAttributeChange(file, () -> node.ownership = node.ownership == null ? null : after);
    }

    /// Makes a change to the times, owner, permissions or extended attributes of a file.
    public void applyAttributeChange(FileHandle file, Runnable change) {
        fileSystem.requireWritable(file.mount());
        fileSystem
                .operations()
                .setAttributes(
                        file.path(),
                        () -> {
                            change.run();
                            return 0;
                        });
        files.markModified();
        file.node().markAttributesChanged(fileSystem.now());
        fileSystem.emitEvent(file.node(), file.path(), Inotify.IN_ATTRIB);
    }
}
