package io.suanpan.backoffice.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists that outgrow the memory. */
class BucketsTest {
    @Test
    void shouldGiveBackRecordsOfAnySizeInBothDirections(@TempDir final Path directory) throws IOException {
        final List<String> records = new Random(Seeds.next(getClass())).ints(2_000, 0, 50).mapToObj(n -> (n + ",").repeat(n * n)).toList();
        try (Buckets buckets = new Buckets(directory.resolve("new"), 10_000)) {
            Workers.run(4, bucket -> {
                for (final String record : records) {
                    buckets.add(bucket, record.getBytes(StandardCharsets.UTF_8));
                }
                return bucket;
            }, bucket -> {
                final List<String> read = new ArrayList<>();
                buckets.read(bucket, bucket < 2,
                    (bytes, start, length) -> read.add(bucket < 2 ? 0 : read.size(),
                        new String(bytes, start, length, StandardCharsets.UTF_8)));
                assertEquals(records, read);
            });
        }
        Files.delete(directory.resolve("new"));
    }
}
