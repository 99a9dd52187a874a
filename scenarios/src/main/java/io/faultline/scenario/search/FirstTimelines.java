package io.faultline.scenario.search;

import io.faultline.model.Changed;
import io.faultline.report.HtmlReport;
import io.faultline.report.WholeFile;
import io.faultline.scenario.Run;
import io.faultline.scenario.campaign.RunRecord;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The pages of the first runs that failed in each way, with their timelines. They are written when
/// the runs are made, since those need not be made again then.
///
/// Which there are in the end depends on no order: of the signatures, those whose first seeds are
/// the lowest. A run that is among them in the end was so when it was made.
public final class FirstTimelines {

    static final String FOLDER = "failures";

    private static final int MOST = 10;
    private static final String SEED = "seed-";
    private static final String PAGE = "report.html";

    private final Path folder;
    private final String version;
    private final Map<String, Long> first = new HashMap<>(); // its order does not matter

    /// @param folder that of the search
    /// @param version the version of the product
    public FirstTimelines(Path folder, String version) {
        this.folder = folder;
        this.version = version;
    }

    /// Where the page of a seed is, seen from the folder of the search.
    static String page(long seed) {
        return FOLDER + "/" + SEED + seed + "/" + PAGE;
    }

    /// Looks at a run, and writes its page if it may be one of them.
    public void look(RunRecord record, Run run) {
        if (record.signature().isClean() || !isFirst(record)) {
            return;
        }
        try {
            var place = folder.resolve(page(record.seed())).getParent();
            Files.createDirectories(place);
            new HtmlReport().write(Changed.in(run.result(), "version", version), place);
        } catch (IOException _) {
            // The search goes on without it. If nothing can be written there, its results say so.
        }
    }

    private synchronized boolean isFirst(RunRecord record) {
        var signature = record.signature().text();
        long seed = record.seed();
        boolean isFirst =
                seed < first.getOrDefault(signature, Long.MAX_VALUE)
                        && first.values().stream().filter(other -> other < seed).count() < MOST;
        if (isFirst) {
            first.put(signature, seed);
        }
        return isFirst;
    }

    /// Takes over those of a search whose runs become part of another one.
    ///
    /// @param from the folder of the one
    /// @param to that of the other
    public static void copy(Path from, Path to) throws IOException {
        for (var place : places(from)) {
            var page = place.resolve(PAGE);
            if (Files.exists(page)) {
                var copy = to.resolve(from.relativize(page));
                Files.createDirectories(copy.getParent());
                WholeFile.write(copy, Files.readString(page));
            }
        }
    }

    /// Deletes those that are not among the first after all.
    public void keep(SearchReport report) throws IOException {
        delete(
                folder,
                report.summary().groups().values().stream()
                        .map(Summary.Group::seed)
                        .sorted()
                        .limit(MOST)
                        .map(seed -> SEED + seed)
                        .collect(Collectors.toSet()));
    }

    /// Deletes those of an earlier search, and nothing else that may be there.
    public static void delete(Path folder) throws IOException {
        delete(folder, Set.of());
    }

    private static void delete(Path folder, Set<String> kept) throws IOException {
        for (var place : places(folder)) {
            if (!kept.contains(place.getFileName().toString())) {
                Files.deleteIfExists(place.resolve(PAGE));
                Files.deleteIfExists(place.resolve(GuidedScenarios.NAME));
                deleteIfEmpty(place);
            }
        }
        if (Files.isDirectory(folder.resolve(FOLDER))) {
            deleteIfEmpty(folder.resolve(FOLDER));
        }
    }

    private static Set<Path> places(Path folder) throws IOException {
        var places = new TreeSet<Path>();
        if (Files.isDirectory(folder.resolve(FOLDER))) {
            try (var found = Files.newDirectoryStream(folder.resolve(FOLDER), SEED + "*")) {
                found.forEach(places::add);
            }
        }
        return places;
    }

    private static void deleteIfEmpty(Path folder) throws IOException {
        boolean isEmpty;
        try (var found = Files.newDirectoryStream(folder)) {
            isEmpty = !found.iterator().hasNext();
        }
        if (isEmpty) {
            Files.delete(folder);
        }
    }
}
