package io.faultline.scenario.program;

import io.faultline.model.Others;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;
import io.faultline.scenario.format.Literal;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What lies in the folder of a program when a run begins. Each run has a copy of its own.
@Shorthand("folder")
public record ProgramFiles(
        @Setting("a folder, whose content is copied; none if left out") Optional<String> folder,
        @Others @Setting("the text of further files, by name") Map<String, Literal> texts) {

    public ProgramFiles {
        texts = Collections.unmodifiableMap(new TreeMap<>(texts));
        if (folder.isEmpty() && texts.isEmpty()) {
            throw new IllegalArgumentException(
                    "files needs a folder, or the names and texts of files");
        }
    }

    /// These files, and those of a program that is like this one.
    ProgramFiles besides(ProgramFiles others) {
        var all = new TreeMap<>(others.texts);
        all.putAll(texts);
        return new ProgramFiles(folder.or(others::folder), all);
    }
}
