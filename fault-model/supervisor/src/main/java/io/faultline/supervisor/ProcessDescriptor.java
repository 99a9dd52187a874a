package io.faultline.supervisor;

import io.faultline.linux.OpenFlags;
import io.faultline.supervisor.file.OpenFileDescription;

/// A descriptor from `pidfd_open(2)`, which becomes readable when its process has ended.
final class ProcessDescriptor extends OpenFileDescription {
    private final GuestProcess process;

    ProcessDescriptor(GuestProcess process, int flags) {
        super(flags | OpenFlags.O_RDWR);
        this.process = process;
    }

    GuestProcess process() {
        return process;
    }

    @Override
    public int readyEvents() {
        return process.hasExited() ? POLLIN : 0;
    }
}
