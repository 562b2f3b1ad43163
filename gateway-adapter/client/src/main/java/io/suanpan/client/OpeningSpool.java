package io.suanpan.client;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Temporary file with the wallets of an import, so that it books exactly what it has checked. The file has no name, so nothing is left of
 * it however the process ends. Written once, then read. One thread.
 */
final class OpeningSpool implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;
    /** More than the longest wallet takes. */
    private static final int WALLET_BYTES = 256;
    private static final Command.Side[] SIDES = Command.Side.values();

    private final FileChannel file;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private long count;
    /** Wallets that are not read yet; -1 = the file is still written. */
    private long left = -1;

    OpeningSpool() throws IOException {
        file = FileChannel.open(Files.createTempFile("suanpan-import-", null), StandardOpenOption.READ, StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    }

    void add(final OpeningBalance wallet) throws IOException {
        if (buffer.remaining() < WALLET_BYTES) {
            flush();
        }
        count++;
        final boolean hasMore = (wallet.frozen | wallet.frozenAccountId | wallet.creditLimit | wallet.userData64 | wallet.userData32) != 0
            || !wallet.isGuarded || wallet.freeze != null || wallet.userData128 != null || wallet.owner != null || wallet.name != null;
        buffer.putLong(wallet.row).putLong(wallet.accountId).putChar((char) wallet.code).putLong(wallet.balance).put(bit(hasMore));
        if (hasMore) {
            buffer.putLong(wallet.frozen).putLong(wallet.frozenAccountId).putLong(wallet.creditLimit).putLong(wallet.userData64)
                .putInt(wallet.userData32).put(bit(wallet.isGuarded)).put((byte) (wallet.freeze == null ? -1 : wallet.freeze.ordinal()))
                .put(bit(wallet.userData128 != null));
            if (wallet.userData128 != null) {
                buffer.putLong(wallet.userData128.getMostSignificantBits()).putLong(wallet.userData128.getLeastSignificantBits());
            }
            putText(wallet.owner);
            putText(wallet.name);
        }
    }

    /** Ends the writing, and reads from the beginning. */
    void rewind() throws IOException {
        if (left < 0) {
            flush();
        }
        left = count;
        file.position(0);
        buffer.limit(0);
    }

    /** The next portion of wallets; none at the end. */
    List<OpeningBalance> next() throws IOException {
        final List<OpeningBalance> wallets = new ArrayList<>(OpeningChains.MOST_WALLETS);
        for (; left > 0 && wallets.size() < OpeningChains.MOST_WALLETS; left--) {
            if (buffer.remaining() < WALLET_BYTES) {
                fill();
            }
            wallets.add(read());
        }
        return wallets;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private OpeningBalance read() {
        final OpeningBalance wallet = new OpeningBalance(buffer.getLong(), buffer.getLong(), buffer.getChar(), buffer.getLong());
        if (buffer.get() != 0) {
            wallet.frozen = buffer.getLong();
            wallet.frozenAccountId = buffer.getLong();
            wallet.creditLimit = buffer.getLong();
            wallet.userData64 = buffer.getLong();
            wallet.userData32 = buffer.getInt();
            wallet.isGuarded = buffer.get() != 0;
            final int side = buffer.get();
            wallet.freeze = side < 0 ? null : SIDES[side];
            wallet.userData128 = buffer.get() == 0 ? null : new UUID(buffer.getLong(), buffer.getLong());
            wallet.owner = text();
            wallet.name = text();
        }
        return wallet;
    }

    private static byte bit(final boolean value) {
        return (byte) (value ? 1 : 0);
    }

    private void putText(final String text) {
        final byte[] bytes = (text == null ? "" : text).getBytes(StandardCharsets.UTF_8);
        buffer.put((byte) bytes.length).put(bytes);
    }

    private String text() {
        final byte[] bytes = new byte[buffer.get()];
        buffer.get(bytes);
        return bytes.length == 0 ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    private void flush() throws IOException {
        buffer.flip();
        while (buffer.hasRemaining()) {
            file.write(buffer);
        }
        buffer.clear();
    }

    private void fill() throws IOException {
        buffer.compact();
        int read = 0;
        while (read >= 0 && buffer.position() < WALLET_BYTES) {
            read = file.read(buffer);
        }
        buffer.flip();
        if (!buffer.hasRemaining()) {
            throw new EOFException("the temporary file of the import ends too early");
        }
    }
}
