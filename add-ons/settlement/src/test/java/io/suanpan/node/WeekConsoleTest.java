package io.suanpan.node;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Console after the week of {@code examples/acquirer}, with its payouts and breaks. See {@link ConsoleTest}. */
@Tag(Campaign.LONG)
class WeekConsoleTest {
    @Test
    void shouldServeSupportAndFinance(@TempDir final Path home) throws IOException, InterruptedException {
        ConsoleTest.runScript("week", home);
    }
}
