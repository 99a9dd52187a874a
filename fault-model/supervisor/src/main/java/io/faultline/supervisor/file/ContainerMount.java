package io.faultline.supervisor.file;

/// A volume, bind mount or tmpfs of a container.
///
/// @param target an absolute name without symbolic links
public record ContainerMount(String target, Source source, boolean isReadOnly) {

    /// Where the files of a mount are.
    public sealed interface Source {}

    /// In the container's own [ContainerRoot], at the target.
    public record Private() implements Source {}

    /// In memory, until the container stops.
    public record Tmpfs(Ownership ownership, boolean allowsExecution) implements Source {}

    /// On a file system that other mounts use too.
    ///
    /// @param volume identifies that file system in a run
    /// @param content its initial files
    /// @param path the file or directory of `content` that is mounted
    public record Shared(int volume, ContainerRoot content, String path) implements Source {}

    /// Whether a name is the target, or below it.
    public boolean covers(String name) {
        return MountTable.isBelow(target, name);
    }
}
