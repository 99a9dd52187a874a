package io.faultline.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;

/// What the manual says of the model by hand, and the code knows as well.
class DocumentedTest {

    private static final Pattern TURN = Pattern.compile("(?m)^\\| `([A-Z]+)` \\|");

    @Test
    void turnsAreNamedInTheirOrder() throws IOException {
        var page = Files.readString(Path.of("../docs/concepts/model.md"));
        var section = page.replaceFirst("(?s).*\n## Order within an instant\n", "");
        var turns = TURN.matcher(section.replaceFirst("(?s)\n## .*", "")).results();
        assertThat(turns.map(turn -> turn.group(1)))
                .containsExactlyElementsOf(Arrays.stream(Turn.values()).map(Turn::name).toList());
    }
}
