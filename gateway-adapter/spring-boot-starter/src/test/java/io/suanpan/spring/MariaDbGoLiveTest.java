package io.suanpan.spring;

import io.suanpan.engine.stream.Campaign;
import org.junit.jupiter.api.Tag;

/** Steps of going live, on MariaDB with a character set that has no Chinese. */
@Tag(Campaign.LONG)
class MariaDbGoLiveTest extends GoLiveTest {
    @Override
    String url() {
        return MariaDb.database("CHARACTER SET latin1");
    }
}
