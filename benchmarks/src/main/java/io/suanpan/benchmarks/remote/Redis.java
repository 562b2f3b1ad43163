package io.suanpan.benchmarks.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Redis, which syncs each command to disk before it answers. A script pays and refunds the orders. */
public final class Redis extends RivalTarget {
    private final int accounts;

    /** Starts Redis in an empty directory, for a run with a number of accounts. */
    public Redis(final Path directory, final int accounts) throws IOException {
        this.accounts = accounts;
        final DatabaseProcess process = new DatabaseProcess("redis-server", directory.resolve("redis.log").toFile(),
            List.of("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--dir", directory.toString(), "--save", "",
                "--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0"));
        await(process);
    }

    @Override
    RivalCaller connect() throws IOException {
        return new RedisCaller(port, accounts);
    }
}
