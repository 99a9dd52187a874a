package io.faultline.scenario.program;

import io.faultline.model.RemainingKeys;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.scenario.format.Literal;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The `files` setting of a program: the initial contents of its working directory, copied from a
/// directory or given inline. Each run gets a private copy.
@Shorthand("folder")
public record ProgramFiles(
        @Setting("a directory whose contents are copied; default: none") Optional<String> folder,
        @RemainingKeys @Setting("the contents of additional files, by file name")
                Map<String, Literal> texts) {

    public ProgramFiles {
        texts = Collections.unmodifiableMap(new TreeMap<>(texts));
        if (folder.isEmpty() && texts.isEmpty()) {
            throw new IllegalArgumentException(
                    "files must specify a directory (folder) or file contents (texts)");
        }
    }

    /// Merges these files over the files inherited through `like`.
    ProgramFiles besides(ProgramFiles others) {
        var all = new TreeMap<>(others.texts);
        all.putAll(texts);
        return new ProgramFiles(folder.or(others::folder), all);
    }
}
