package io.faultline.report.mechanism;

import io.faultline.report.text.Quantity;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Why a failure came about. Every statement is a recorded or configured fact of its run.
///
/// @param sentences each with its full stop
/// @param loop the steps that repeat, if any do
/// @param settings the ends of the paths of the settings that it blames
/// @param lead what points to a remedy
/// @param hosts the hosts or shards that it names, in the order in which they come into play
/// @param entries the steps that it names, the last first
public record Mechanism(
        List<String> sentences,
        Optional<String> loop,
        List<String> settings,
        Optional<Lead> lead,
        List<String> hosts,
        List<Integer> entries) {
    public sealed interface Lead {}

    /// Heartbeats wait behind the messages of a method.
    public record Blocker(String method) implements Lead {}

    /// @param neededNanos how long the replies take
    public record ShortTimeout(long nanos, long neededNanos) implements Lead {}

    public Mechanism {
        sentences = List.copyOf(sentences);
    }

    static Mechanism of(String... sentences) {
        return new Mechanism(
                List.of(sentences),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    Mechanism followedBy(String sentence) {
        return new Mechanism(
                Stream.concat(sentences.stream(), Stream.of(sentence)).toList(),
                loop,
                settings,
                lead,
                hosts,
                entries);
    }

    Mechanism blaming(String... keys) {
        return new Mechanism(sentences, loop, List.of(keys), lead, hosts, entries);
    }

    /// With further hosts or shards.
    Mechanism naming(Object... names) {
        return new Mechanism(
                sentences,
                loop,
                settings,
                lead,
                Stream.concat(hosts.stream(), Stream.of(names).map(Object::toString)).toList(),
                entries);
    }

    Mechanism citing(List<Integer> steps) {
        return new Mechanism(sentences, loop, settings, lead, hosts, steps);
    }

    Mechanism with(Lead found) {
        return new Mechanism(sentences, loop, settings, Optional.of(found), hosts, entries);
    }

    /// With the sentences and the blame of another.
    Mechanism followedBy(Mechanism other) {
        return new Mechanism(
                Stream.concat(sentences.stream(), other.sentences.stream()).toList(),
                loop,
                Stream.concat(settings.stream(), other.settings.stream()).toList(),
                lead,
                Stream.concat(hosts.stream(), other.hosts.stream()).toList(),
                entries);
    }

    /// Whether it blames the setting with a path.
    public boolean blames(String path) {
        return settings.stream().anyMatch(it -> ("." + path).endsWith("." + it));
    }

    /// With a loop and its number of passes; one pass is no loop.
    ///
    /// @param steps the last leads to the first
    Mechanism looping(long passes, String... steps) {
        return counted(passes, "time", steps);
    }

    /// With a loop that can branch, so that it counts failures instead of passes.
    Mechanism failingInLoop(long failures, String... steps) {
        return counted(failures, "failure", steps);
    }

    private Mechanism counted(long count, String noun, String... steps) {
        return count < 2
                ? this
                : withLoop(circle(steps) + " (" + Quantity.count(count, noun) + ")");
    }

    /// With a loop that has no passes to count.
    Mechanism sustainedBy(String... steps) {
        return withLoop(circle(steps));
    }

    private Mechanism withLoop(String text) {
        return new Mechanism(sentences, Optional.of(text), settings, lead, hosts, entries);
    }

    private static String circle(String... steps) {
        return String.join(" → ", steps) + " → " + steps[0];
    }

    /// The sentences, then the loop; ready to print.
    public List<String> lines() {
        return Stream.concat(sentences.stream(), loop.map("loop: "::concat).stream()).toList();
    }
}
