package io.suanpan.spring;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Steps of going live, on PostgreSQL. */
@Tag(Campaign.LONG)
class PostgresGoLiveTest extends GoLiveTest {
    private static Postgres postgres;

    @BeforeAll
    static void startPostgres(@TempDir final Path home) throws IOException {
        postgres = new Postgres(home);
    }

    @AfterAll
    static void stopPostgres() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Override
    String url() {
        return postgres.url();
    }
}
