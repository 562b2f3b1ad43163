package io.suanpan.node;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Work of a clerk in the console, in each language. {@link ConsoleTest} repeats it at a follower of a cluster. */
@Tag(Campaign.LONG)
class ShopConsoleTest {
    @Test
    void shouldHelpAClerk(@TempDir final Path home) throws IOException, InterruptedException {
        ConsoleTest.runScript("shop", home);
    }
}
