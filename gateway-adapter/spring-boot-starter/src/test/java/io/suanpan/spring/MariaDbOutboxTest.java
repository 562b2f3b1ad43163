package io.suanpan.spring;

import io.suanpan.engine.stream.Campaign;
import org.junit.jupiter.api.Tag;

/** Calls inside transactions, on MariaDB. */
@Tag(Campaign.LONG)
class MariaDbOutboxTest extends OutboxTest {
    @Override
    String url() {
        return MariaDb.database();
    }
}
