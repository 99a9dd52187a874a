package io.faultline.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class VersionStampTest {

    private static final VersionStamp TWO = new VersionStamp(List.of("1+aaa", "1+bbb"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apiVersion: faultline/v1\nname: a\n",
                "{\"schemaVersion\":1,\"cell\":0}\n{\"schemaVersion\":1,\"cell\":1}\n",
                "{\"schemaVersion\":1,\"event\":\"2-down\"}"
            })
    void aPlanNamesItsVersions(String plan) {
        assertThat(VersionStamp.in(plan).versions()).isEmpty();
        assertThat(VersionStamp.in(TWO.into(plan))).isEqualTo(TWO);
        assertThat(VersionStamp.in(new VersionStamp(List.of("2")).into(TWO.into(plan))).versions())
                .containsExactly("2");
        assertThat(VersionStamp.without(TWO.into(plan))).isEqualTo(plan);
    }

    /// The first releases do not say of which commit they are.
    @ParameterizedTest
    @CsvSource({
        "0.1.0-SNAPSHOT, 0.1.0-SNAPSHOT+aaa, false",
        "1+aaa, 1+aaa, false",
        "1+aaa, 1+bbb, true",
        "1+aaa, 1+aaa-dirty.123, true",
        "1+aaa, development, true",
        "development, 1+aaa, false"
    })
    void aDifferentCommitCountsAsADifferentModelVersion(
            String there, String here, boolean isOther) {
        assertThat(new VersionStamp(List.of(there)).isOtherModel(here)).isEqualTo(isOther);
    }

    @Test
    void aCampaignWithMixedVersionsAcceptsAVersionThatItAlreadyContains() {
        assertThat(TWO.isOtherModel("1+bbb")).isFalse();
        assertThat(TWO.isAll("1+bbb")).isFalse();
        assertThat(TWO.and(TWO)).isEqualTo(TWO);
    }

    @Test
    void releasesAreDistinguishedFromOtherCommits() {
        assertThat(VersionStamp.read("0.1.0-SNAPSHOT, 0.1.0-SNAPSHOT+16ee1b4205b0").areReleases())
                .isTrue();
        assertThat(VersionStamp.read("0.1.0-SNAPSHOT+53b80d33de2c").areReleases()).isTrue();
        assertThat(VersionStamp.read("0.1.0-SNAPSHOT+5b83a76cb466").areReleases()).isTrue();
        assertThat(VersionStamp.read("0.1.0-SNAPSHOT+5b83a76cb466").precedeConnectionFaults())
                .isFalse();
        assertThat(
                        VersionStamp.read(
                                        "0.1.0-SNAPSHOT+16ee1b4205b0, 0.1.0-SNAPSHOT+0123456789ab")
                                .areReleases())
                .isFalse();
    }
}
