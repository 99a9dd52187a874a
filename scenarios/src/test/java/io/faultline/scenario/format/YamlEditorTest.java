package io.faultline.scenario.format;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlEditorTest {

    /// A bar stands for the end of a line.
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "a: 1; b; a: 1|b: x|",
                "a: 1 # one||# end|; b; a: 1 # one|b: x||# end|",
                "a:|  # two|  c: 2|  # more|d: 3|; a.b; a:|  # two|  c: 2|  b: x|  # more|d: 3|",
                "a: { c: 2 } # two|; a.b; a: { c: 2, b: x } # two|",
                "a: {}|; a.b; a: { b: x }|",
                "a: ring|; a.b; a: { kind: ring, b: x }|",
                "t: &t 1|a:|  c: *t|d: 2|; a.b; t: &t 1|a:|  c: *t|  b: x|d: 2|",
                "t: &t 1|a: { c: *t }|; a.b; t: &t 1|a: { c: *t, b: x }|",
                "t: &t|  c: 1|a: *t|; b; t: &t|  c: 1|a: *t|b: x|",
                "t: &t|  c: 1|a: *t|; a.b; t: &t|  c: 1|a: { c: 1, b: x }|",
                "a: &t|  c: 1|d: *t|; a.b; a: &t|  c: 1|  b: x|d: { c: 1 }|",
                "a: &t ring|d: [*t, *t]|; a.b; a: { kind: ring, b: x }|d: [ring, ring]|",
                "t: &t { a: { c: 1 } }|u: *t|; u.a.b; t: &t { a: { c: 1 } }|u: { a: { c: 1, b: x }"
                        + " }|",
                "t: &k a|*k : { c: 1 }|; a.b; t: &k a|*k : { c: 1, b: x }|",
                "a: 1|; c.d.b; a: 1|c: { d: { b: x } }|",
                "a:|  - c: 1|  - { d: é }|e: 1|; a[1].b; a:|  - c: 1|  - { d: é, b: x }|e: 1|",
                "a:|  - c: 1|  - d: 2|; a[0].b; a:|  - c: 1|    b: x|  - d: 2|",
                "a:|  c: 1|d: 2|; a; a:|  x|d: 2|",
                "'{\"a\": \"ring\"}'; a; '{\"a\": \"x\"}'",
                "'{\"a\": \"ring\"}'; a.b; '{\"a\": { \"kind\": \"ring\", \"b\": \"x\" }}'",
                "'{\"a\": {\"c\": \"ü\"}}'; a.b; '{\"a\": {\"c\": \"ü\", \"b\": \"x\"}}'"
            })
    void puttingASettingLeavesTheRestOfTheTextUnchanged(String text, String path, String changed) {
        assertThat(YamlEditor.put(text.replace('|', '\n'), path, "x"))
                .isEqualTo(changed.replace('|', '\n'));
    }

    @ParameterizedTest
    @CsvSource({"a: 1 # one, a: 2 # one", "a: \"1\", a: 2", "'{a: &v 1, b: *v}', '{a: 2, b: 1}'"})
    void anExistingValueIsReplaced(String text, String changed) {
        assertThat(YamlEditor.put(text, "a", "2")).isEqualTo(changed);
    }
}
