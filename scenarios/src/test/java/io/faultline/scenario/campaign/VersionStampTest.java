package io.faultline.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class VersionStampTest {

    private static final VersionStamp TWO_VERSIONS = new VersionStamp(List.of("1+aaa", "1+bbb"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apiVersion: faultline/v1\nname: a\n",
                "{\"schemaVersion\":1,\"cell\":0}\n{\"schemaVersion\":1,\"cell\":1}\n",
                "{\"schemaVersion\":1,\"event\":\"2-down\"}"
            })
    void aPlanNamesItsVersions(String plan) {
        assertThat(VersionStamp.in(plan).versions()).isEmpty();
        assertThat(VersionStamp.in(TWO_VERSIONS.applyTo(plan))).isEqualTo(TWO_VERSIONS);
        assertThat(
                        VersionStamp.in(
                                        new VersionStamp(List.of("2"))
                                                .applyTo(TWO_VERSIONS.applyTo(plan)))
                                .versions())
                .containsExactly("2");
        assertThat(VersionStamp.removeFrom(TWO_VERSIONS.applyTo(plan))).isEqualTo(plan);
    }

    @Test
    void aCampaignWithMixedVersionsBelongsToNeitherAlone() {
        assertThat(TWO_VERSIONS.isOnlyVersion("1+bbb")).isFalse();
        assertThat(TWO_VERSIONS.union(TWO_VERSIONS)).isEqualTo(TWO_VERSIONS);
    }
}
