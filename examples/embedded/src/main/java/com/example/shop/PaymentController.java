package com.example.shop;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Result;
import io.suanpan.standalone.EmbeddedNode;
import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** HTTP API of the shop: customers pay a merchant through a payment channel. */
@RestController
class PaymentController {
    private static final int CNY = 156;
    private static final long CHANNEL = 1;
    private static final long MERCHANT = 2;

    private final Suanpan suanpan;

    PaymentController(final EmbeddedNode node) {
        suanpan = node.engine();
        suanpan.execute(List.of( // answers "exists" from the second start on
            Command.of(Operation.OPEN_ACCOUNT).id(CHANNEL).ledger(CNY).code(1001).build(),
            Command.of(Operation.OPEN_ACCOUNT).id(MERCHANT).ledger(CNY).code(2001).build()));
    }

    /** Pays an order. A repeated request has the same number, so it does not pay twice. */
    @PostMapping("/payments/{order}")
    String pay(@PathVariable final String order, @RequestParam final long amount) {
        final Result result = suanpan.execute(OrderCall.pay(order, CHANNEL, MERCHANT, amount).build());
        return result.code().text();
    }

    /** Balance of the merchant in fen. */
    @GetMapping("/balance")
    long balance() {
        final Result result = suanpan.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(MERCHANT).build());
        return result.account().balances().creditsPosted() - result.account().balances().debitsPosted();
    }
}
