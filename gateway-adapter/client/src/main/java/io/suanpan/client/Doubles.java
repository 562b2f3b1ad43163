package io.suanpan.client;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Search for accounts that an import names twice. Each round sorts a share of the ids, so memory does not grow with them. One thread. */
final class Doubles {
    /** Receiver of an account in its second or a later row. */
    interface Receiver {
        void onDouble(OpeningBalance wallet, long accountId, long firstRow);
    }

    static final int IDS_IN_MEMORY = 1 << 22;

    private final int idsInMemory;
    private long count;
    private long lastId;
    private boolean isAscending = true;

    Doubles(final int idsInMemory) {
        this.idsInMemory = idsInMemory;
    }

    /** Counts the accounts of the next wallet in the spool. */
    void add(final OpeningBalance wallet) {
        for (int account = 0; account < wallet.accounts(); account++, count++) {
            isAscending &= wallet.accountId(account) > lastId;
            lastId = wallet.accountId(account);
        }
    }

    void find(final OpeningSpool spool, final Receiver receiver) throws IOException {
        final long rounds = isAscending ? 0 : count / idsInMemory + 1;
        for (long round = 0; round < rounds; round++) {
            final long[] doubles = doubles(spool, round, rounds);
            if (doubles.length > 0) {
                name(spool, doubles, receiver);
            }
        }
    }

    /** Sorted ids of a round that occur more than once. */
    private long[] doubles(final OpeningSpool spool, final long round, final long rounds) throws IOException {
        long[] ids = new long[(int) (count / rounds) + 1];
        int size = 0;
        spool.rewind();
        for (List<OpeningBalance> wallets = spool.next(); !wallets.isEmpty(); wallets = spool.next()) {
            for (final OpeningBalance wallet : wallets) {
                for (int account = 0; account < wallet.accounts(); account++) {
                    if (rounds == 1 || ((wallet.accountId(account) * 0x9E37_79B9_7F4A_7C15L) >>> Integer.SIZE) % rounds == round) {
                        ids = size < ids.length ? ids : Arrays.copyOf(ids, size + size / 8 + 1);
                        ids[size++] = wallet.accountId(account);
                    }
                }
            }
        }
        Arrays.sort(ids, 0, size);
        int doubles = 0;
        for (int i = 1; i < size; i++) { // writes only behind what it has read
            if (ids[i] == ids[i - 1] && (doubles == 0 || ids[doubles - 1] != ids[i])) {
                ids[doubles++] = ids[i];
            }
        }
        return Arrays.copyOf(ids, doubles);
    }

    private static void name(final OpeningSpool spool, final long[] doubles, final Receiver receiver) throws IOException {
        final long[] firstRows = new long[doubles.length];
        final boolean[] isSeen = new boolean[doubles.length];
        spool.rewind();
        for (List<OpeningBalance> wallets = spool.next(); !wallets.isEmpty(); wallets = spool.next()) {
            for (final OpeningBalance wallet : wallets) {
                boolean isNamed = false;
                for (int account = 0; account < wallet.accounts(); account++) {
                    final int index = Arrays.binarySearch(doubles, wallet.accountId(account));
                    if (index >= 0 && isSeen[index] && !isNamed) {
                        isNamed = true;
                        receiver.onDouble(wallet, doubles[index], firstRows[index]);
                    } else if (index >= 0 && !isSeen[index]) {
                        isSeen[index] = true;
                        firstRows[index] = wallet.row;
                    }
                }
            }
        }
    }
}
