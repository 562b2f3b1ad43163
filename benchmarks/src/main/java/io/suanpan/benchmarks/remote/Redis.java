package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.Order;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Redis, which forces each command to disk before it answers. Scripts make the payments and orders. */
public final class Redis extends RivalTarget {
    private final int accounts;
    private final RedisCaller own;

    /**
     * Starts Redis.
     *
     * @param directory empty directory for its data
     * @param accounts  number of accounts that the run opens
     */
    public Redis(final Path directory, final int accounts) throws IOException {
        this.accounts = accounts;
        final DatabaseProcess process = new DatabaseProcess("redis-server", directory.resolve("redis.log").toFile(),
            List.of("redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--dir", directory.toString(), "--save", "",
                "--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0"));
        own = (RedisCaller) await(process);
    }

    @Override
    Caller connect() throws IOException {
        return new RedisCaller(port);
    }

    @Override
    public State state() throws IOException {
        return new State(0, Math.max(0, own.keys() - accounts), 0);
    }

    @Override
    public boolean finds(final Order order) throws IOException {
        return own.finds(order);
    }
}
