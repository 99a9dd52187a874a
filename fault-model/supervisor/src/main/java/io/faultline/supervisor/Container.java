package io.faultline.supervisor;

import io.faultline.supervisor.file.ContainerMount;
import io.faultline.supervisor.file.ContainerRoot;
import io.faultline.supervisor.file.Credentials;

import java.util.List;

/// What distinguishes a host that runs from an image: it sees no file of the real machine, and has
/// users.
///
/// @param credentials of its first process, and of its health checks
/// @param hasInit whether its first process has id 2, as under `docker run --init`, instead of 1
/// @param mounts each after those of its ancestors
public record Container(
        ContainerRoot root,
        List<ContainerMount> mounts,
        String hostname,
        Credentials credentials,
        boolean hasInit) {}
