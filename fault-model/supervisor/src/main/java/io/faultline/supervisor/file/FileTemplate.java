package io.faultline.supervisor.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/// A real directory whose contents a host has from its first start on. Each file is copied only
/// when a guest first opens or changes it, so unused files cost nothing.
///
/// @param directories their names as a guest sees them, parents first
/// @param files likewise
public record FileTemplate(Path source, List<String> directories, List<String> files) {
    public static final FileTemplate EMPTY = new FileTemplate(Path.of(""), List.of(), List.of());

    /// The directories and regular files below a directory that stands for `/`.
    public static FileTemplate of(Path source) {
        var directories = new ArrayList<String>();
        var files = new ArrayList<String>();
        try (var all = Files.walk(source)) {
            for (var path : all.skip(1).sorted().toList()) {
                var attributes =
                        Files.readAttributes(
                                path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                if (attributes.isDirectory() || attributes.isRegularFile()) {
                    (attributes.isDirectory() ? directories : files)
                            .add("/" + source.relativize(path));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new FileTemplate(source, List.copyOf(directories), List.copyOf(files));
    }

    Path real(String name) {
        return source.resolve(name.substring(1));
    }
}
