package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Scalar;

import java.util.ArrayList;
import java.util.List;

/// Parses the Erlang term in a RabbitMQ `advanced.config` into flat entries. For example,
/// `[{kernel, [{net_ticktime, 120}]}].` yields the key `kernel.net_ticktime`.
final class ErlangConfig {
    private final ConfigScanner in;

    private ErlangConfig(ConfigFile file) {
        in = new ConfigScanner(file);
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var reader = new ErlangConfig(file);
        var entries = new ArrayList<ConfigEntry>();
        reader.skipSpace();
        if (!reader.in.isAtEnd()) {
            add("", reader.readTerm(0), entries);
            reader.in.expect(".");
            reader.skipSpace();
        }
        if (!reader.in.isAtEnd()) {
            throw reader.in.expected("the end of the file");
        }
        return entries;
    }

    private static void add(String path, Yaml term, List<ConfigEntry> entries) {
        switch (term) {
            case Scalar scalar -> entries.add(new ConfigEntry(path, scalar.text(), scalar.place()));
            case Yaml.Sequence(_, var items) -> items.forEach(item -> add(path, item, entries));
            case Yaml.Mapping(_, var pairs) ->
                    pairs.forEach(pair ->
                            add(ConfigEntry.joinPath(path, pair.name()), pair.value(), entries));
        }
    }

    /// Reads a term and the space after it. A pair that begins with an atom is a mapping; all other
    /// tuples, lists, maps and binaries are sequences.
    private Yaml readTerm(int depth) {
        var place = in.place();
        ConfigFile.checkDepth(depth, place);
        Yaml term;
        if (in.tryConsume("{")) {
            var items = readTerms("}", depth);
            term =
                    items.size() == 2 && items.getFirst() instanceof Scalar key
                            ? new Yaml.Mapping(place, List.of(new Yaml.Entry(key, items.getLast())))
                            : new Yaml.Sequence(place, items);
        } else if (in.tryConsume("[")) {
            term = new Yaml.Sequence(place, readTerms("]", depth));
        } else if (in.tryConsume("#{")) {
            term = new Yaml.Sequence(place, readTerms("}", depth));
        } else if (in.tryConsume("<<")) {
            term = new Yaml.Sequence(place, readTerms(">>", depth));
        } else {
            term = new Scalar(place, readAtom(), Yaml.Type.TEXT);
        }
        skipSpace();
        return term;
    }

    private List<Yaml> readTerms(String closing, int depth) {
        var terms = new ArrayList<Yaml>();
        skipSpace();
        if (!in.tryConsume(closing)) {
            do {
                skipSpace();
                terms.add(readTerm(depth + 1));
            } while (in.tryConsume(",")
                    || in.tryConsume("=>")
                    || in.tryConsume("|")
                    || in.tryConsume("/")
                    || in.tryConsume(":"));
            in.expect(closing);
        }
        return terms;
    }

    /// Reads an atom, a number, a character literal, or adjacent string literals.
    private String readAtom() {
        if (in.isAtAny("\"'")) {
            var text = new StringBuilder();
            do {
                text.append(in.readQuoted());
                skipSpace();
            } while (in.isAt("\""));
            return text.toString();
        } else if (in.tryConsume("$")) {
            in.tryConsume("\\");
            return "$" + in.next();
        }
        var word = in.takeWhile(c -> Character.isLetterOrDigit(c) || "_@#.+-".indexOf(c) >= 0);
        if (word.isEmpty()) {
            throw in.expected("an Erlang term");
        }
        return Character.isDigit(word.charAt(0)) ? word.replace("_", "") : word;
    }

    private void skipSpace() {
        for (in.takeWhile(Character::isWhitespace);
                in.isAt("%");
                in.takeWhile(Character::isWhitespace)) {
            in.restOfLine();
        }
    }
}
