package io.suanpan.backoffice.settle.stored;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.backoffice.restore.NoSettlement;
import io.suanpan.backoffice.restore.PayoutTimes;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.file.ExplainedException;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restore finds this add-on, and recognises all of its commands without it. */
class RestoredStepsTest {
    @Test
    void shouldBeTheServiceOfARestore() {
        assertInstanceOf(StatementStarts.class, PayoutTimes.load());
    }

    @ParameterizedTest
    @EnumSource(SettlementStep.class)
    void shouldBeRefusedWithoutTheAddOn(final SettlementStep step) {
        for (final long account : new long[] {1, Long.MAX_VALUE}) {
            final Id128 id = Id128.of(step.id(LocalDate.of(2026, 11, 24), account, SettlementStep.ATTEMPTS - 1));
            assertThrows(ExplainedException.class, () -> new NoSettlement().userData(id, Id128.ZERO));
        }
    }
}
