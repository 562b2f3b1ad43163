package io.suanpan.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DoublesTest {
    @Test
    void shouldFindEachDoubleOnceInAnyNumberOfRounds() throws IOException {
        for (final int idsInMemory : new int[] {700, Doubles.IDS_IN_MEMORY}) {
            final Doubles doubles = new Doubles(idsInMemory);
            final List<String> found = new ArrayList<>();
            try (OpeningSpool spool = new OpeningSpool()) {
                for (int row = 1; row <= 5_003; row++) {
                    final OpeningBalance wallet = new OpeningBalance(row, row <= 5_000 ? 9_000 - row : row == 5_003 ? 1 : 8_999, 1, 0)
                        .owner("商".repeat(row % 22));
                    spool.add(row == 5_003 ? wallet.frozenAccountId(4_000) : wallet);
                    doubles.add(wallet);
                }
                doubles.find(spool, (wallet, id, first) -> found.add(wallet.row + " " + id + " " + first));
            }
            assertEquals(List.of("5001 8999 1", "5002 8999 1", "5003 4000 5000"), found.stream().sorted().toList());
        }
    }

    /** A later build must find the opening balances that an earlier one has booked. */
    @Test
    void shouldKeepTheIdsOfOpeningBalances() {
        assertEquals(UUID.fromString("09e7ba1a-0000-8000-8000-000000000007"), OpeningChains.id(7, 0));
        assertEquals(UUID.fromString("09e7ba1a-0000-80ff-bfff-ffffffffffff"), OpeningChains.id(Long.MAX_VALUE, 127));
    }
}
