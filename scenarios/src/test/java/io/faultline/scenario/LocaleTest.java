package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.Report;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TimeZone;
import java.util.TreeMap;

/// Nothing that is written depends on the locale of the machine: neither digits, as in Persian, nor
/// letters, as in Turkish, whose small i has a capital of its own.
@Isolated("It sets the locale and the time zone of the whole JVM.")
class LocaleTest {

    private static final List<String> LOCALES = List.of("fa-IR", "tr-TR", "ar-EG-u-nu-arab");

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"three-regions", "failures/half-lost", "emergent/overload-cascade"})
    void theOutputOfARunIsIdenticalInEveryLocale(String name) throws IOException {
        var usual = Locale.getDefault();
        try {
            Locale.setDefault(Locale.ROOT);
            var expected = outputsInLocale(name, "root");
            for (var tag : LOCALES) {
                Locale.setDefault(Locale.forLanguageTag(tag));
                var files = outputsInLocale(name, tag);
                assertThat(files.keySet()).isEqualTo(expected.keySet());
                expected.forEach((file, content) ->
                        assertThat(files.get(file)).as("%s in %s", file, tag).isEqualTo(content));
            }
        } finally {
            Locale.setDefault(usual);
        }
    }

    @Test
    void aRunIsTheSameInEveryLocaleAndTimeZone() {
        var expected = RepeatabilityTest.fingerprint(42);
        var locale = Locale.getDefault();
        var zone = TimeZone.getDefault();
        try {
            for (var tag : List.of("tr-TR", "ar-EG", "th-TH-u-nu-thai", "de-DE")) {
                Locale.setDefault(Locale.forLanguageTag(tag));
                TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
                assertThat(RepeatabilityTest.fingerprint(42)).as(tag).isEqualTo(expected);
            }
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
    }

    private SortedMap<String, String> outputsInLocale(String name, String tag) throws IOException {
        var scenario =
                new ScenarioParser(Judge.VOCABULARY).parse(Catalogue.load().find(name), Map.of());
        var run = Run.of(scenario, "replay", "test");
        var out = Files.createDirectories(folder.resolve(tag));
        for (var report : Report.all()) {
            report.write(run.result(), out);
        }
        var files = new TreeMap<String, String>();
        files.put("summary", run.summary());
        try (var all = Files.walk(out)) {
            for (var file : (Iterable<Path>) all.filter(Files::isRegularFile)::iterator) {
                files.put(
                        out.relativize(file).toString(),
                        HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return files;
    }
}
