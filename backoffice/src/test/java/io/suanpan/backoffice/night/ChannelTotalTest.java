package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.reconcile.BillFile;
import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.Movement;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.Reconciliation;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The control total of a channel, against a matching that has one fault. Books and bill have the sales 1 and 2; the bill fails 2. */
class ChannelTotalTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        none,                   ''
        pairs any status,       -6.00
        pairs any amount,       -0.50
        loses a row of ours,    -6.00
        loses a refund,         -0.30
        loses an earlier item,  -0.70
        changes an amount,      -5.99
        """)
    void shouldStopWhatAFaultWouldPay(final String fault, final String off, @TempDir final Path home) throws IOException {
        try (Shop shop = new Shop(home, "")) {
            shop.pay(9, 70);
            shop.end();
            shop.night();
            shop.pay(1, 100);
            shop.pay(2, 600);
            shop.end("1,50", "2,600,no", "3,-30");

            if (off.isEmpty()) {
                compare(shop, fault);
            } else {
                final String message = assertThrows(ChannelTotal.Unexplained.class, () -> compare(shop, fault)).getMessage();
                assertTrue(message.contains("is off by " + off + " CNY"), message);
            }
        }
    }

    private static void compare(final Shop shop, final String fault) throws IOException {
        final Channel channel = NightPlan.read(shop.home.resolve("night.conf")).channels().get(0);
        final Books books = new Books(shop.client);
        final LocalDate date = Shop.day(1);
        final ChannelTotal total = new ChannelTotal(books, channel, date);
        final ReconcileSettings settings = channel.settings(date, Files.createTempDirectory(shop.home, "work"));
        final Bill bill = channel.format().bill("CNY", null);
        try (ItemFile earlier = new ItemFile(shop.home.resolve("nights/" + Shop.FIRST + "/pay.items.gz"))) {
            earlier.origin();
            final CarryOver carryOver = new CarryOver(settings, Set.of(), () -> total.onEarlier(earlier.next()), item -> {
                if (!isLost(item, fault)) {
                    total.onOpen(item);
                }
            });
            final ChannelRows rows = new ChannelRows(books, channel, date, null, new Repeats(channel, books, date), total,
                ReconcileProgress.NONE);
            total.require(new Reconciliation(settings, ReconcileProgress.NONE).carryOver(carryOver)
                .run(damaged(rows, fault), bill, List.of(new BillFile(bill, shop.home.resolve("bill-" + date + ".csv")))).sums());
        }
    }

    private static boolean isLost(final OpenItem item, final String fault) {
        return switch (fault) {
            case "pairs any status" -> item.isFailedSale();
            case "pairs any amount" -> item.ourAmount() == 100;
            case "loses a refund" -> item.kind() == Kind.REFUND;
            case "loses an earlier item" -> item.since().equals(Shop.FIRST);
            default -> false;
        };
    }

    private static Movement.Source damaged(final Movement.Source rows, final String fault) {
        return new Movement.Source() {
            @Override
            public void read(final Movement.Listener listener) throws IOException {
                rows.read(row -> {
                    if (row.amount() == 600 && fault.equals("changes an amount")) {
                        listener
                            .onMovement(new Movement(row.id(), row.kind(), true, row.code(), 1, row.userData128(), row.userData64(), "", "",
                                row.timestampNs(), row.sequence(), null));
                    } else if (row.amount() != 600 || !fault.equals("loses a row of ours")) {
                        listener.onMovement(row);
                    }
                });
            }

            @Override
            public Set<Id128> failedHolds(final List<Id128> ids) {
                return rows.failedHolds(ids);
            }
        };
    }
}
