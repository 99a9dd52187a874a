package io.faultline.scenario.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.Golden;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The supported Java API, which docs/internals/api.md describes, only grows.
class SupportedApiTest {

    private static final Path API_LISTING_FILE = Path.of("src/test/resources/api.txt");
    private static final String STORE_CLASS_NAME = Store.class.getName();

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
        var listing = new ApiListing(Golden.read(API_LISTING_FILE).lines().toList());
        assertThat(listing.breakingChanges())
                .as(
                        "the supported API must stay compatible; keep the old signature beside the"
                                + " new one")
                .isEmpty();
        if (Golden.isWriting()) {
            Golden.write(API_LISTING_FILE, String.join("\n", listing.extendedListing()) + "\n");
        }
        var unlisted = listing.extendedListing();
        Golden.read(API_LISTING_FILE).lines().forEach(unlisted::remove);
        assertThat(unlisted)
                .as("new signatures must be in %s; add them with -Dgolden=write", API_LISTING_FILE)
                .isEmpty();
    }

    @Test
    void anUnchangedTypeIsCompatible() {
        assertThat(new ApiListing(storeListing()).breakingChanges()).isEmpty();
    }

    @Test
    void aNewDefaultMethodIsCompatibleAndExtendsTheListing() {
        var listing = new ApiListing(listingWithout("flush"));
        assertThat(listing.breakingChanges()).isEmpty();
        assertThat(listing.extendedListing()).containsExactlyElementsOf(storeListing());
    }

    @Test
    void aChangedParameterBreaksTheApiEvenAfterTheListingIsRewritten() {
        var before =
                storeListing().stream()
                        .map(line -> line.replace("flush()", "flush(long)"))
                        .toList();
        assertThat(new ApiListing(new ApiListing(before).extendedListing()).breakingChanges())
                .containsExactly(
                        "removed or changed: "
                                + STORE_CLASS_NAME
                                + "\tpublic default void flush(long)");
    }

    @Test
    void aNewAbstractMethodBreaksImplementations() {
        assertThat(new ApiListing(listingWithout("read")).breakingChanges())
                .containsExactly(
                        "new abstract method: "
                                + STORE_CLASS_NAME
                                + "\tpublic abstract String read(int)");
    }

    @Test
    void aNewAnnotationElementIsCompatibleOnlyWithADefault() {
        var lines = new ApiListing(List.of(Label.class.getName())).extendedListing();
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

    private static List<String> storeListing() {
        return new ArrayList<>(new ApiListing(List.of(STORE_CLASS_NAME)).extendedListing());
    }

    private static List<String> listingWithout(String method) {
        return storeListing().stream().filter(line -> !line.contains(" " + method + "(")).toList();
    }
}
