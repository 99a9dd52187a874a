package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.ArrayList;
import java.util.List;

/// Parses the Erlang term in a RabbitMQ `advanced.config` into flat entries. For example,
/// `[{kernel, [{net_ticktime, 120}]}].` yields the key `kernel.net_ticktime`.
final class ErlangConfig {
    private final ConfigScanner scanner;

    private ErlangConfig(ConfigFile file) {
        scanner = new ConfigScanner(file);
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var reader = new ErlangConfig(file);
        var entries = new ArrayList<ConfigEntry>();
        reader.skipWhitespaceAndComments();
        if (!reader.scanner.isAtEnd()) {
            flattenTerm("", reader.readTerm(0), entries);
            reader.scanner.expect(".");
            reader.skipWhitespaceAndComments();
        }
        if (!reader.scanner.isAtEnd()) {
            throw reader.scanner.expectedButFoundError("the end of the file");
        }
        return entries;
    }

    private static void flattenTerm(String path, Yaml term, List<ConfigEntry> entries) {
        switch (term) {
            case Scalar scalar -> entries.add(new ConfigEntry(path, scalar.text(), scalar.place()));
            case Yaml.Sequence(_, var items) ->
                    items.forEach(item -> flattenTerm(path, item, entries));
            case Yaml.Mapping(_, var pairs) ->
                    pairs.forEach(pair ->
                            flattenTerm(
                                    ConfigEntry.joinPath(path, pair.name()),
                                    pair.value(),
                                    entries));
        }
    }

    /// Reads a term and the space after it. A pair that begins with an atom is a mapping; all other
    /// tuples, lists, maps and binaries are sequences.
    private Yaml readTerm(int depth) {
        var place = scanner.place();
        ConfigFile.checkNestingDepth(depth, place);
        Yaml term;
        if (scanner.tryConsume("{")) {
            var items = readTerms("}", depth);
            term =
                    items.size() == 2 && items.getFirst() instanceof Scalar key
                            ? new Yaml.Mapping(place, List.of(new Yaml.Entry(key, items.getLast())))
                            : new Yaml.Sequence(place, items);
        } else if (scanner.tryConsume("[")) {
            term = new Yaml.Sequence(place, readTerms("]", depth));
        } else if (scanner.tryConsume("#{")) {
            term = new Yaml.Sequence(place, readTerms("}", depth));
        } else if (scanner.tryConsume("<<")) {
            term = new Yaml.Sequence(place, readTerms(">>", depth));
        } else {
            term = new Scalar(place, readAtom(), Yaml.Type.TEXT);
        }
        skipWhitespaceAndComments();
        return term;
    }

    private List<Yaml> readTerms(String closing, int depth) {
        var terms = new ArrayList<Yaml>();
        skipWhitespaceAndComments();
        if (!scanner.tryConsume(closing)) {
            do {
                skipWhitespaceAndComments();
                terms.add(readTerm(depth + 1));
            } while (scanner.tryConsume(",")
                    || scanner.tryConsume("=>")
                    || scanner.tryConsume("|")
                    || scanner.tryConsume("/")
                    || scanner.tryConsume(":"));
            scanner.expect(closing);
        }
        return terms;
    }

    /// Reads an atom, a number, a character literal, or adjacent string literals.
    private String readAtom() {
        if (scanner.isAtAny("\"'")) {
            var text = new StringBuilder();
            do {
                text.append(scanner.readQuoted());
                skipWhitespaceAndComments();
            } while (scanner.isAt("\""));
            return text.toString();
        } else if (scanner.tryConsume("$")) {
            scanner.tryConsume("\\");
            return "$" + scanner.next();
        }
        var word = scanner.takeWhile(c -> Character.isLetterOrDigit(c) || "_@#.+-".indexOf(c) >= 0);
        if (word.isEmpty()) {
            throw scanner.expectedButFoundError("an Erlang term");
        }
        return Character.isDigit(word.charAt(0)) ? word.replace("_", "") : word;
    }

    private void skipWhitespaceAndComments() {
        for (scanner.takeWhile(Character::isWhitespace);
                scanner.isAt("%");
                scanner.takeWhile(Character::isWhitespace)) {
            scanner.takeRestOfLine();
        }
    }
}
