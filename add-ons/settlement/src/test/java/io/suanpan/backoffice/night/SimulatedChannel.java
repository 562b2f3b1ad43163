package io.suanpan.backoffice.night;

import io.suanpan.input.bill.BillWriter;
import io.suanpan.input.file.AmountForm;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Channel with books of its own, which never reads the ledger. It writes each day's bill, and can be late with a row. */
final class SimulatedChannel {
    /** Money that the channel has given for each order, less what it has taken back. */
    final Map<Sale, Long> books = new HashMap<>();

    private final Format format;
    private final List<Row> rows = new ArrayList<>();
    private int ids;

    /** Format of the bills, with the settings that read it. */
    enum Format {
        CSV("""
            columns { scope = mid, merchant-no = no, refund-no = refund, channel-no = id, kind = kind, amount = amount }
            refunds = negative, kinds { Settled = payment, Refunded = refund, RefundFailed = failed_refund, "Chargeback*" = chargeback }
            """),
        ADYEN(""),
        WECHAT("");

        final String map;

        Format(final String map) {
            this.map = map + "scopes { M0 = shop-0, M1 = shop-1, M2 = shop-2 }";
        }
    }

    /** Kind of a row, by Adyen's word for it. */
    enum Event {
        PAYMENT("Settled", 1), REFUND("Refunded", -1), FAILED_REFUND("RefundFailed", 1), CHARGEBACK("Chargeback", -1),
        REVERSAL("ChargebackReversed", 1);

        private final String word;
        private final int sign;

        Event(final String word, final int sign) {
            this.word = word;
            this.sign = sign;
        }
    }

    /** Order of a shop. */
    record Sale(int shop, String number) {
        String scope() {
            return "shop-" + shop;
        }
    }

    private record Row(Event event, Sale order, String step, long amount, String id) {}

    SimulatedChannel(final Format format) {
        this.format = format;
    }

    /** Returns false if the format has neither chargebacks nor refunds that fail later. */
    boolean hasFacts() {
        return format != Format.WECHAT;
    }

    /** Books an event. The step is the number of a refund or of a chargeback. */
    void book(final Event event, final Sale order, final String step, final long amount) {
        books.merge(order, event.sign * amount, Long::sum);
        rows.add(new Row(event, order, step, amount, event == Event.CHARGEBACK || event == Event.REVERSAL ? step : "P" + ++ids));
    }

    /** Ends a day, and returns its bill. */
    String bill(final LocalDate date, final Random random) {
        Collections.shuffle(rows, random);
        final String text = switch (format) {
            case CSV -> table("mid,no,refund,id,kind,amount", row -> List.of(row.id, row.event.word, yuan(row.event.sign * row.amount)));
            case ADYEN -> table(
                "Merchant Account,Merchant Reference,Modification Merchant Reference,Psp Reference,Modification Reference,Type,"
                    + "Creation Date,Gross Currency,Gross Debit (GC),Gross Credit (GC)",
                row -> List.of("PSP" + row.order.number, row.id, row.event.word, date + " 10:00:00", "CNY",
                    row.event.sign < 0 ? yuan(row.amount) + ',' : ',' + yuan(row.amount)));
            case WECHAT -> wechat().replace("2026-11-24", date.toString());
        };
        rows.clear();
        return text;
    }

    private String table(final String header, final Function<Row, List<String>> rest) {
        return rows.stream()
            .map(row -> "M" + row.order.shop + ',' + row.order.number + ',' + (row.id.equals(row.step) ? "" : row.step) + ','
                + String.join(",", rest.apply(row)) + '\n')
            .collect(Collectors.joining("", header + '\n', ""));
    }

    private String wechat() {
        final BillWriter bill = BillWriter.bill();
        for (final Row row : rows) {
            if (row.event == Event.PAYMENT) {
                bill.wechatPayment(row.order.number, yuan(row.amount), "0");
            } else {
                bill.wechatRefund(row.order.number, row.step, yuan(row.amount), "SUCCESS");
            }
        }
        final Iterator<Row> each = rows.iterator();
        return Pattern.compile("(?<=`1900000001,`)0").matcher(bill.wechat()).replaceAll(found -> "M" + each.next().order.shop);
    }

    private static String yuan(final long minor) {
        return AmountForm.text(minor, 2);
    }
}
