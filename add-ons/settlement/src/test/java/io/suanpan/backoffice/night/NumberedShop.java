package io.suanpan.backoffice.night;

import io.suanpan.client.Account;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shop with two sellers, whose channel writes Stripe's bill. A row has its number, that of its sale, its category and its amount. */
final class NumberedShop implements AutoCloseable {
    static final List<Long> SELLERS = List.of(Shop.MERCHANT, 22_001L);

    final Shop books;
    /** Time of the rows of the next bills; null = they have none. */
    String time;
    private int bills;

    /** Keeps its books behind a client, unless that is null. */
    NumberedShop(final Path home, final SuanpanClient client) throws IOException {
        books = new Shop(home, Shop.SETTLES + "channels.pay { format = stripe, key = user_data_128, stop-above = 0 }", client);
        books.write("map.conf", "unit = minor");
        books.account(SELLERS.get(1));
        books.merchants(SELLERS.get(1) + ",Seller,2,default,");
    }

    /** Sends a call that must succeed, with the channel's number unless that is empty. */
    void send(final OrderCommand call, final String number) {
        books.send(number.isEmpty() ? call : call.channel(Shop.CHANNEL, number));
    }

    Reason answer(final OrderCommand call, final String number) {
        return books.client.execute(call.channel(Shop.CHANNEL, number)).reason();
    }

    /** Closes the day, and runs with its bill. */
    void end(final String... rows) throws IOException {
        books.cut();
        night(rows);
    }

    /** Runs with the next bill. */
    void night(final String... rows) throws IOException {
        books.write("bill-" + Shop.day(bills++) + ".csv", Stream.of(rows).map(row -> row + ",cny" + (time == null ? "" : "," + time) + '\n')
            .collect(Collectors.joining("", "source_id,charge_id,reporting_category,gross,currency" + (time == null ? "\n" : ",created\n"),
                "")));
        books.night();
    }

    /** Amounts that the books have given each seller, with what is being paid out. */
    List<Long> balances() {
        return SELLERS.stream().map(seller -> books.client.execute(Account.read(seller)))
            .map(account -> account.creditsPosted() - account.debitsPosted()).toList();
    }

    /** Amounts that all bank files have for each seller. */
    List<Long> paid() throws IOException {
        final List<Long> paid = new ArrayList<>();
        for (final long seller : SELLERS) {
            long sum = 0;
            for (int day = 0; day < bills; day++) {
                sum += books.bankFile(day).getOrDefault(seller, 0L);
            }
            paid.add(sum);
        }
        return paid;
    }

    @Override
    public void close() {
        books.close();
    }
}
