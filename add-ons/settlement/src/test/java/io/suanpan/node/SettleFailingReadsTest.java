package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Program.Ended;
import io.suanpan.node.UnreadableDisk.Access;
import io.suanpan.node.UnreadableDisk.Fault;
import io.suanpan.node.UnreadableDisk.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Campaign: reads that fail under a settlement, which must still pay each merchant in full. See {@link FailingReadsTest}. */
@Tag(Campaign.LONG)
class SettleFailingReadsTest extends FailingReads {
    /** Beginning of the name of a settlement's cache. */
    private static final String CACHE = ".postings-";

    /** Each merchant has a plan of its own. It reads the day from the cache of the first, and what that lacks from the node's history. */
    @Test
    void shouldPayMerchantsInFull() throws IOException {
        beginWithIndex();
        Files.createDirectory(disk.path("office"));
        succeed(settle(0));
        final String settle = settle(1);
        disk.evict();
        disk.uses();
        succeed(settle);
        requirePayout(1);
        final List<Use> uses = disk.uses().stream().filter(use -> use.files().matches("/(office|data/history)/.*")).toList();
        final List<Use> ofCache = uses.stream().filter(use -> use.access() == Access.READ && use.files().endsWith(".postings")).toList();
        final List<Fault> faults = new ArrayList<>(UnreadableDisk.faults(ofCache, 1, random));
        faults.addAll(UnreadableDisk.faults(uses, MERCHANTS - 3, random));
        for (int merchant = 2; merchant < MERCHANTS; merchant++) {
            final Fault fault = faults.get(merchant - 2);
            final String line = settle(merchant);
            disk.suffer(fault);
            final Ended ended = program.run(words(line));
            report("settle", fault);
            recover();
            if (ended.exitCode() != 0) {
                succeed(line);
            }
            requirePayout(merchant);
        }
    }

    /** Writes a plan, and returns its command line. The second merchant's payday is far away, so the cache stays. */
    private String settle(final int merchant) throws IOException {
        final int control = FIRST_CONTROL + merchant;
        if (merchant > 0) {
            disk.copy("office/" + CACHE + FIRST_CONTROL, "office/" + CACHE + control);
        }
        Files.writeString(disk.path("office/plan.conf"),
            "ledger = 156, bank-account = 4, merchants = merchants.csv, missing-bill = pay, start = " + DATE
                + ", control-account = " + control + ", output = payouts-" + control
                + "\nterms { default.cycle = \"T+0\", late.cycle = \"T+30\" }");
        Files.writeString(disk.path("office/merchants.csv"),
            "account,name,bank_account,terms\n" + (FIRST_MERCHANT + merchant) + ",Tea,6222020200000001,\n5,Books,6222020200000002,late\n");
        return "settle --plan %office/plan.conf --wait 60 --node " + node.tcpAddress() + " --book-date " + DATE;
    }

    private void requirePayout(final int merchant) throws IOException {
        final int due = MANY_ORDERS / MERCHANTS * (AMOUNT - FEES);
        final List<String> lines = Files
            .readAllLines(disk.path("office/payouts-" + (FIRST_CONTROL + merchant) + "/payouts-" + DATE + ".csv"));
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(1).contains("," + due / 100 + ".00,"), lines::toString);
    }
}
