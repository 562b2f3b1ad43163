package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;

/** Calls inside transactions, on PostgreSQL. */
@Tag(Campaign.LONG)
class PostgresOutboxTest extends OutboxTest {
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

    @Test
    void shouldNotStartWithATableThatACrashEmpties() {
        jdbc.execute("ALTER TABLE suanpan_outbox SET UNLOGGED");
        assertTrue(assertThrows(IllegalStateException.class, this::restart).getMessage().endsWith("SET LOGGED"));
    }

    @Test
    void shouldNotPayIfTheDatabaseTurnsTheCommitIntoARollback() {
        commit(() -> {
            pay("A", 60);
            assertThrows(DataAccessException.class, () -> jdbc.execute("SELECT 1 / 0"));
        });
        sweep();
        assertMoney(100, 0);
    }
}
