package io.faultline.scenario.campaign;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;

/// The Faultline versions that executed the runs of a stored search or sweep, used to decide
/// whether it can be resumed or merged. They are stamped into its plan file: in the first line of a
/// scenario, or in every line of a list of sweep cells.
///
/// @param versions empty if the plan has no stamp
public record VersionStamp(List<String> versions) {

    private static final String COMMENT_PREFIX = "# by faultline ";
    private static final String JSON_PREFIX = "{\"schemaVersion\":1,";
    private static final Pattern VERSION_PATTERN =
            Pattern.compile(
                    "(?m)^# by faultline (.*)\n"
                            + "|(?<=^\\{\"schemaVersion\":1,)\"version\":\"([^\"]*)\",");

    private static final String SEPARATOR = ", ";

    public VersionStamp {
        versions = List.copyOf(versions);
    }

    /// Reads the stamp of a plan.
    public static VersionStamp in(String plan) {
        return VERSION_PATTERN
                .matcher(plan)
                .results()
                .findFirst()
                .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
                .map(VersionStamp::parse)
                .orElse(new VersionStamp(List.of()));
    }

    /// Reads what [#toString] has written.
    public static VersionStamp parse(String versions) {
        return new VersionStamp(List.of(versions.split(SEPARATOR)));
    }

    /// Removes the stamp from a plan.
    public static String removeFrom(String plan) {
        return VERSION_PATTERN.matcher(plan).replaceAll("");
    }

    /// Stamps a plan with these versions, replacing any earlier stamp.
    public String applyTo(String plan) {
        var bare = removeFrom(plan);
        return bare.startsWith(JSON_PREFIX)
                ? bare.replaceAll(
                        "(?m)^" + Pattern.quote(JSON_PREFIX),
                        JSON_PREFIX + "\"version\":\"" + this + "\",")
                : COMMENT_PREFIX + this + "\n" + bare;
    }

    /// Returns the union of both lists of versions.
    public VersionStamp union(VersionStamp others) {
        var all = new LinkedHashSet<>(versions);
        all.addAll(others.versions);
        return new VersionStamp(List.copyOf(all));
    }

    /// Whether the given version executed all runs.
    public boolean isOnlyVersion(String version) {
        return versions.equals(List.of(version));
    }

    /// Names the versions in a sentence.
    public String describe() {
        return versions.isEmpty() ? "an earlier version" : "faultline " + this;
    }

    @Override
    public String toString() {
        return String.join(SEPARATOR, versions);
    }
}
