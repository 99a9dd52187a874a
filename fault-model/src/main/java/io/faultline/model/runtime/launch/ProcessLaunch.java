package io.faultline.model.runtime.launch;

import io.faultline.jdk.Launch;
import io.faultline.model.runtime.subprocess.Subprocesses;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// One start of a program with a [LaunchSpec].
public final class ProcessLaunch implements Launch {

    private final LaunchSpec spec;
    private final Subprocesses subprocesses;
    private final StartDate startDate;

    public ProcessLaunch(LaunchSpec spec, String host, StartDate startDate) {
        this.spec = spec;
        this.subprocesses = new Subprocesses(host, spec.commands());
        this.startDate = startDate;
    }

    @Override
    public List<String> jvmArguments() {
        return spec.options().arguments();
    }

    @Override
    public List<PackageAccess> packages() {
        return spec.options().packages();
    }

    @Override
    public Optional<CommandResult> run(List<String> command, String directory) {
        return subprocesses.run(command, Path.of(directory));
    }

    @Override
    public long startDateOffset() {
        return startDate.secondsAfterDefault();
    }
}
