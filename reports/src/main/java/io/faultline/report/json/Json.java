package io.faultline.report.json;

import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Function;

/// JSON as all our files have it: UTF-8, and lines that end with one line feed on every system.
public final class Json {

    private static final JsonFactory FACTORY = JsonFactory.builder().rootValueSeparator("").build();

    private Json() {}

    /// A generator of one compact value after another, with nothing between them.
    public static JsonGenerator compact(OutputStream out) {
        return FACTORY.createGenerator(ObjectWriteContext.empty(), out, JsonEncoding.UTF8);
    }

    /// A parser of one value after another.
    public static JsonParser parser(byte[] text) {
        return FACTORY.createParser(ObjectReadContext.empty(), text);
    }

    /// Reads the value that begins at a parser's current token, as strings, booleans, lists, and
    /// numbers: `Long`, `Double`, or `BigInteger` beyond 64 bits.
    ///
    /// @param object makes the value of an object from its members
    /// @param nothing stands for `null`
    public static Object read(
            JsonParser parser, Function<SequencedMap<String, Object>, ?> object, Object nothing) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                var members = new LinkedHashMap<String, Object>();
                for (var name = parser.nextName(); name != null; name = parser.nextName()) {
                    parser.nextToken();
                    members.put(name, read(parser, object, nothing));
                }
                yield object.apply(members);
            }
            case START_ARRAY -> {
                var items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(read(parser, object, nothing));
                }
                yield Collections.unmodifiableList(items);
            }
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT ->
                    parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                            ? parser.getBigIntegerValue()
                            : Long.valueOf(parser.getLongValue());
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> nothing;
            case null, default -> throw new IllegalArgumentException("expected a JSON value");
        };
    }

    /// A generator of one value that people can read.
    ///
    /// @param lists how lists are indented
    public static JsonGenerator indented(OutputStream out, DefaultPrettyPrinter.Indenter lists) {
        var printer =
                new DefaultPrettyPrinter(
                                Separators.createDefaultInstance()
                                        .withObjectNameValueSpacing(Separators.Spacing.AFTER))
                        .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                        .withArrayIndenter(lists);
        var context =
                new ObjectWriteContext.Base() {
                    @Override
                    public PrettyPrinter getPrettyPrinter() {
                        return printer;
                    }
                };
        return FACTORY.createGenerator(context, out, JsonEncoding.UTF8);
    }
}
