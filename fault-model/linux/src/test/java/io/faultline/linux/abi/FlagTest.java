package io.faultline.linux.abi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.linux.ErrnoException;

import org.junit.jupiter.api.Test;

/// No flag passes unexamined.
class FlagTest {
    @Test
    void aSimulatedFlagIsAccepted() {
        assertThat(Flag.Group.RENAME.firstFailingFlag(Flag.RENAME_EXCHANGE.bit())).isEmpty();
    }

    @Test
    void anUnsupportedFlagIsReturnedAsTheFirstFailingFlag() {
        assertThat(
                        Flag.Group.RENAME.firstFailingFlag(
                                Flag.RENAME_NOREPLACE.bit() | Flag.RENAME_WHITEOUT.bit()))
                .contains(Flag.RENAME_WHITEOUT);
    }

    @Test
    void anUndefinedFlagBitFailsOnlyTheCallsForWhichLinuxRejectsIt() {
        int undefined = 1 << 28;

        assertThatThrownBy(() -> Flag.Group.RENAME.firstFailingFlag(undefined))
                .isInstanceOf(ErrnoException.class)
                .hasMessage("Invalid argument");
        assertThat(Flag.Group.OPEN.firstFailingFlag(undefined)).isEmpty();
    }
}
