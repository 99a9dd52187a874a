package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The supported Java API, which docs/internals/api.md describes, only grows.
class SupportedApiTest {

    private static final Path LISTING = Path.of("src/test/resources/api.txt");
    private static final String STORE = Store.class.getName();

    /// Stands for a supported type.
    public interface Store {
        String read(int key);

        default void flush() {}
    }

    /// Stands for a supported annotation.
    public @interface Label {
        String required();

        String optional() default "";
    }

    @Test
    void everySupportedSignatureStillExistsAndEveryNewOneIsListed() {
        var listing = new ApiListing(Golden.read(LISTING).lines().toList());
        assertThat(listing.breakingChanges())
                .as(
                        "the supported API must stay compatible; keep the old signature beside the"
                                + " new one")
                .isEmpty();
        if (Golden.isWriting()) {
            Golden.write(LISTING, String.join("\n", listing.extended()) + "\n");
        }
        var unlisted = listing.extended();
        Golden.read(LISTING).lines().forEach(unlisted::remove);
        assertThat(unlisted)
                .as("new signatures must be in %s; add them with -Dgolden=write", LISTING)
                .isEmpty();
    }

    @Test
    void anUnchangedTypeIsCompatible() {
        assertThat(new ApiListing(store()).breakingChanges()).isEmpty();
    }

    @Test
    void aNewDefaultMethodIsCompatibleAndExtendsTheListing() {
        var listing = new ApiListing(without("flush"));
        assertThat(listing.breakingChanges()).isEmpty();
        assertThat(listing.extended()).containsExactlyElementsOf(store());
    }

    @Test
    void aChangedParameterBreaksTheApiEvenAfterTheListingIsRewritten() {
        var before = store().stream().map(line -> line.replace("flush()", "flush(long)")).toList();
        assertThat(new ApiListing(new ApiListing(before).extended()).breakingChanges())
                .containsExactly(
                        "removed or changed: " + STORE + "\tpublic default void flush(long)");
    }

    @Test
    void aNewAbstractMethodBreaksImplementations() {
        assertThat(new ApiListing(without("read")).breakingChanges())
                .containsExactly(
                        "new abstract method: " + STORE + "\tpublic abstract String read(int)");
    }

    @Test
    void aNewAnnotationElementIsCompatibleOnlyWithADefault() {
        var lines = new ApiListing(List.of(Label.class.getName())).extended();
        lines.removeIf(line -> line.endsWith("()"));
        assertThat(new ApiListing(lines).breakingChanges())
                .singleElement()
                .asString()
                .endsWith("required()");
    }

    @Test
    void aMissingTypeBreaksTheApi() {
        assertThat(new ApiListing(List.of("io.faultline.Gone")).breakingChanges())
                .containsExactly("no such type: io.faultline.Gone");
    }

    private static List<String> store() {
        return new ArrayList<>(new ApiListing(List.of(STORE)).extended());
    }

    private static List<String> without(String method) {
        return store().stream().filter(line -> !line.contains(" " + method + "(")).toList();
    }
}
