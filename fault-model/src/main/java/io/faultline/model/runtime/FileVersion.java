package io.faultline.model.runtime;

import java.io.File;

/// A file as it was when it was read: a build may have written another one since.
record FileVersion(File file, long written, long size) {

    static FileVersion of(File file) {
        return new FileVersion(file, file.lastModified(), file.length());
    }

    boolean isCurrent() {
        return equals(of(file));
    }
}
