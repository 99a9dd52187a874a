package io.faultline.supervisor.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// The references to a file description are counted, and a mistake in that ends the run.
class DescriptorTableTest {
    private final DescriptorTable table = new DescriptorTable(() -> 2, _ -> {});
    private final OpenFileDescription description = Device.devZero(0);

    @Test
    void aDescriptionStaysOpenUntilItsLastDescriptorIsClosed() {
        int number = table.add(description, 0);
        var child = table.copy(_ -> {});

        table.close(number);
        assertThat(description.isOpen()).isTrue();
        child.close(number);
        assertThat(description.isOpen()).isFalse();
    }

    @Test
    void aDoubleReleaseOrUseAfterReleaseViolatesAnInvariant() {
        table.close(table.add(description, 0));

        assertThatThrownBy(description::release).hasMessageContaining("released once");
        assertThatThrownBy(() -> table.add(description, 0))
                .hasMessageContaining("never used again");
    }
}
