package io.faultline.supervisor.file;

import java.nio.file.Path;
import java.util.List;

/// The files of a host at the end of another simulation, with which it can start instead of its
/// [FileTemplate].
///
/// @param root a real directory with all its directories and links, and the files that it had
///   opened
/// @param uncopied the names of the files that were still only in the template
public record FileSnapshot(Path root, List<String> uncopied) {}
