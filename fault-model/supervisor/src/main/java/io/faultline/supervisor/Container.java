package io.faultline.supervisor;

import io.faultline.supervisor.file.ContainerRoot;
import io.faultline.supervisor.file.Credentials;

/// What distinguishes a host that runs from an image: it sees no file of the real machine, and has
/// users.
///
/// @param credentials of its first process, and of its health checks
/// @param hasInit whether its first process has id 2, as under `docker run --init`, instead of 1
public record Container(ContainerRoot root, Credentials credentials, boolean hasInit) {}
