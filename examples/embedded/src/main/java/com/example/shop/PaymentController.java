package com.example.shop;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import java.time.LocalDate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** HTTP API of the shop: customers pay a merchant through a payment channel. */
@RestController
class PaymentController {
    private static final int CNY = 156;
    private static final long CHANNEL = 10010001;
    private static final long MERCHANT = 20010001;
    /** Accounts that plan.conf names. */
    private static final long BANK = 10020001;
    private static final long CONTROL = 29090001;

    private final SuanpanClient client;

    PaymentController(final SuanpanClient client) {
        this.client = client;
        for (final long account : new long[] {CHANNEL, MERCHANT, BANK, CONTROL}) {
            if (client.execute(Account.read(account)) == null) { // so the shop also starts while the ledger is read-only
                open(account);
            }
        }
    }

    private void open(final long account) {
        final Outcome opened = client.execute(Command.openAccount(account).ledger(CNY).code((int) (account / 10_000)));
        if (opened.status() != Outcome.Status.SUCCEEDED) {
            throw new IllegalStateException("cannot open account " + account + ": " + opened);
        }
    }

    /** Pays an order. A repeated request has the same number, so it does not pay twice. */
    @PostMapping("/payments/{order}")
    String pay(@PathVariable final String order, @RequestParam final long amount) {
        final Outcome paid = client.execute(OrderCommand.pay(order, CHANNEL, MERCHANT, amount));
        return paid.status().name();
    }

    /** Closes the current book date, and begins another one. */
    @PostMapping("/days/{date}")
    String begin(@PathVariable final String date) {
        return client.execute(Command.dayCut(LocalDate.parse(date))).status().name();
    }

    /** Money of the merchant that is not paid out or reserved, in fen. */
    @GetMapping("/balance")
    long balance() {
        final Account merchant = client.execute(Account.read(MERCHANT));
        return merchant.creditsPosted() - merchant.debitsPosted() - merchant.debitsPending();
    }
}
