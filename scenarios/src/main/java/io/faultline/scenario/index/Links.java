package io.faultline.scenario.index;

import io.faultline.report.WholeFile;
import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.scenario.campaign.OwnFile;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the links at the top of pages: to the index, to the search that found a run, and to the
/// other pages about the same run.
final class Links {
    /// A page names its run after the hashes of its scripts.
    private static final int HEAD_BYTES = 2048;

    private static final Pattern RUN = Pattern.compile(Pattern.quote(Page.RUN_START) + "(\\w+)");
    private static final String RUN_PAGE = "report.html";

    private final List<Stored> added;
    private final List<Stored> all = new ArrayList<>();

    /// @param runs the fingerprints that the pages of its directory name
    /// @param search the page of the search whose directory contains it
    private record Stored(Path file, String title, Set<String> runs, Optional<Path> search) {
        boolean isAboutSameRunAs(Stored other) {
            return !Collections.disjoint(runs, other.runs);
        }
    }

    /// @param neighbours the results that may be about the same runs, the most wanted first
    Links(Path results, List<Path> neighbours) throws IOException {
        added = pagesOf(results);
        all.addAll(added);
        if (added.stream().anyMatch(it -> !it.runs.isEmpty())) {
            for (var neighbour : neighbours) {
                all.addAll(pagesOf(neighbour));
            }
        }
    }

    private static List<Stored> pagesOf(Path results) throws IOException {
        var directory = results.toAbsolutePath().normalize();
        var pages = pagesIn(directory);
        for (var name : List.of("failures", "shrunk")) {
            if (Files.isDirectory(directory.resolve(name))) {
                for (var seed : list(directory.resolve(name), "seed-*")) {
                    pages.addAll(pagesIn(seed));
                }
            }
        }
        return pages;
    }

    private static List<Stored> pagesIn(Path directory) throws IOException {
        var files = list(directory, "{report,explain,shrunk,summary,sweep,tune,estimate}.html");
        var runs = new HashSet<String>(); // never iterated
        for (var file : files) {
            try (var in = Files.newInputStream(file)) {
                RUN.matcher(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8))
                        .results()
                        .forEach(it -> runs.add(it.group(1)));
            }
        }
        var search =
                Optional.of(directory.resolve("../../summary.html").normalize())
                        .filter(it ->
                                String.valueOf(directory.getFileName()).startsWith("seed-")
                                        && Files.exists(it));
        boolean isShrunk = files.contains(directory.resolve("shrunk.html"));
        return files.stream()
                .map(it -> new Stored(it, title(it, isShrunk), runs, search))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String title(Path page, boolean isShrunk) {
        return switch (page.getFileName().toString()) {
            case RUN_PAGE -> isShrunk ? "Shrunk run" : "Run";
            case "explain.html" -> "Explanation";
            case "shrunk.html" -> "Shrunk scenario";
            default -> "";
        };
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        var found = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(directory, glob)) {
            entries.forEach(found::add);
        } catch (NoSuchFileException | NotDirectoryException _) {
            // Its user has deleted it meanwhile, or it is no result.
        }
        found.sort(null);
        return found;
    }

    /// @param index of the added pages
    void write(Optional<Path> index) throws IOException {
        var done = new HashSet<Path>();
        for (var page : all) {
            if ((added.contains(page) || added.stream().anyMatch(page::isAboutSameRunAs))
                    && done.add(page.file)) {
                replaceLinks(page.file, links(page, index));
            }
        }
    }

    private String links(Stored page, Optional<Path> index) {
        var targets = new LinkedHashMap<String, Path>();
        index.ifPresent(it -> targets.put("All results", it));
        page.search.ifPresent(it -> targets.put("Search", it));
        for (var title : List.of("Run", "Explanation", "Shrunk scenario", "Shrunk run")) {
            Stream.concat(Stream.of(page), all.stream())
                    .filter(it -> it.title.equals(title) && it.isAboutSameRunAs(page))
                    .min(
                            Comparator.comparing(
                                    it -> !it.file.getParent().equals(page.file.getParent())))
                    .ifPresent(it -> targets.put(title, it.file));
        }

        var html = Html.fragment();
        targets.forEach((title, file) -> {
            if (!file.equals(page.file)) {
                html.write("<a href=\"%s\">%s</a>", url(page.file.getParent(), file), title);
            } else if (targets.size() > 1) {
                html.write("<span aria-current=\"page\">%s</span>", title);
            }
        });
        return html.toString();
    }

    /// The pages of earlier releases have no place for links, and stay as they are.
    private static void replaceLinks(Path file, String links) throws IOException {
        var text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        int start = text.indexOf(Page.LINKS_START) + Page.LINKS_START.length();
        if (start < Page.LINKS_START.length()
                || text.startsWith(links + Page.LINKS_END, start)
                || !OwnFile.isOwn(file)) {
            return;
        }
        // `open` finds the newest page by this time.
        var written = Files.getLastModifiedTime(file);
        WholeFile.write(
                file,
                text.substring(0, start)
                        + links
                        + text.substring(text.indexOf(Page.LINKS_END, start)));
        Files.setLastModifiedTime(file, written);
    }

    /// The relative URL from a directory to a file.
    static String url(Path directory, Path file) {
        var way =
                directory
                        .toAbsolutePath()
                        .normalize()
                        .relativize(file.toAbsolutePath().normalize())
                        .toString()
                        .replace(File.separatorChar, '/');
        try {
            return "." + new URI(null, null, "/" + way, null).getRawPath();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("cannot convert the path to a URI: " + way, e);
        }
    }
}
