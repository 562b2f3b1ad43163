package io.suanpan.spring;

import io.suanpan.engine.stream.Campaign;
import org.junit.jupiter.api.Tag;

/** The import from a query, on MariaDB. */
@Tag(Campaign.LONG)
class MariaDbImportTest extends QueryImportTest {
    @Override
    String url() throws Exception {
        return MariaDb.database();
    }
}
