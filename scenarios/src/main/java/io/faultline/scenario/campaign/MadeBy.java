package io.faultline.scenario.campaign;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;

/// The versions of Faultline that made the runs of a campaign. Its plan names them: a scenario in
/// its first line, and a list of cells in each.
///
/// @param versions none if the plan does not say
public record MadeBy(List<String> versions) {

    private static final String COMMENT = "# by faultline ";
    private static final String BEGIN = "{\"schemaVersion\":1,";
    private static final Pattern VERSION =
            Pattern.compile(
                    "(?m)^# by faultline (.*)\n"
                            + "|(?<=^\\{\"schemaVersion\":1,)\"version\":\"([^\"]*)\",");

    /// Releases that name their commit. What they stored can be resumed and merged.
    private static final List<String> RELEASES =
            List.of("0.1.0-SNAPSHOT+16ee1b4205b0", "0.1.0-SNAPSHOT+53b80d33de2c");

    /// The releases up to 53b80d3. Later ones do not belong here.
    private static final List<String> BEFORE_CONNECTION_FAULTS = RELEASES.subList(0, 2);

    private static final String AND = ", ";

    public MadeBy {
        versions = List.copyOf(versions);
    }

    /// What a plan says.
    public static MadeBy in(String plan) {
        return VERSION.matcher(plan)
                .results()
                .findFirst()
                .map(found -> found.group(1) != null ? found.group(1) : found.group(2))
                .map(MadeBy::read)
                .orElse(new MadeBy(List.of()));
    }

    /// Reads what [#toString] has written.
    public static MadeBy read(String versions) {
        return new MadeBy(List.of(versions.split(AND)));
    }

    /// A plan that names no version.
    public static String without(String plan) {
        return VERSION.matcher(plan).replaceAll("");
    }

    /// A plan that names these versions, and no others.
    public String into(String plan) {
        var bare = without(plan);
        return bare.startsWith(BEGIN)
                ? bare.replaceAll(
                        "(?m)^" + Pattern.quote(BEGIN), BEGIN + "\"version\":\"" + this + "\",")
                : COMMENT + this + "\n" + bare;
    }

    /// These versions and others, each once.
    public MadeBy and(MadeBy others) {
        var all = new LinkedHashSet<>(versions);
        all.addAll(others.versions);
        return new MadeBy(List.copyOf(all));
    }

    /// Whether one version made them all.
    public boolean isAll(String version) {
        return versions.equals(List.of(version));
    }

    /// Whether runs of another version would be runs of another model, as far as is known: the
    /// first releases do not say of which commit they are.
    public boolean isOtherModel(String version) {
        return !versions.contains(version) && versions.stream().anyMatch(MadeBy::namesCommit);
    }

    /// Whether only releases made them.
    public boolean areReleases() {
        return versions.stream().allMatch(it -> !namesCommit(it) || RELEASES.contains(it));
    }

    /// Whether they precede the faults of connections and DNS in the default swarm of programs.
    public boolean precedeConnectionFaults() {
        return versions.stream()
                .allMatch(it -> !namesCommit(it) || BEFORE_CONNECTION_FAULTS.contains(it));
    }

    private static boolean namesCommit(String version) {
        return version.contains("+");
    }

    @Override
    public String toString() {
        return String.join(AND, versions);
    }
}
