package io.suanpan.feed.format;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.ChangeEvent;
import io.suanpan.backoffice.events.DayCutEvent;
import io.suanpan.backoffice.events.DeclineEvent;
import io.suanpan.backoffice.events.ExpiryEvent;
import io.suanpan.backoffice.events.OrderChangeEvent;
import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.events.RepeatEvent;
import io.suanpan.backoffice.events.TombstoneEvent;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.command.TrialBalanceRecord;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.orders.OrderView;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.ListWriter;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;

/** Writes events into a parcel, with the names and forms of the text format. Single thread. */
public final class EventWriter {
    /** Version of the schema. New members and types do not change it. */
    private static final int SCHEMA = 1;

    private final Parcel parcel;
    private final JsonBytes json;
    private final CommandBatch batch = CommandBatch.onHeap(1 + Fee.MAX_LINES);

    private int bookDate;
    private String bookDateText;

    /** Creates a writer that adds to a parcel. */
    public EventWriter(final Parcel parcel) {
        this.parcel = parcel;
        this.json = parcel.json;
    }

    /**
     * Writes an event of the journal entry that ends at a place.
     *
     * @param hasRequest false = a restore must refuse it, because the feed leaves other changes out
     */
    public void write(final BookEvent event, final Cursor entryEnd, final boolean hasRequest) {
        json.startObject().name("id").text(entryEnd.at(event).toString());
        if (event instanceof PaymentEvent payment) {
            head(payment.isConfirmation() ? "confirmation" : "payment", event);
            payment(payment);
        } else if (event instanceof TombstoneEvent tombstone) {
            head("tombstone", event);
            id("original_id", tombstone.originalId());
        } else if (event instanceof ExpiryEvent expiry) {
            head("hold_expired", event);
            expiry(expiry);
        } else if (event instanceof DeclineEvent decline) {
            head("decline", event);
            decline(decline);
        } else if (event instanceof ChangeEvent change) {
            change(change);
        } else if (event instanceof OrderChangeEvent change) {
            head("order_change", event);
            json.name("op").text(change.call().operation().text()).name("amount").unsigned(change.amount());
            step(change.call().operation(), change.call().order());
        } else if (event instanceof RepeatEvent repeat) {
            repeat(repeat);
        } else {
            head("day_cut", event);
            dayCut((DayCutEvent) event);
        }
        if (event.orderEvent() != null) {
            json.name("order_event").text(event.orderEvent().text());
        }
        if (event.order() != null) {
            state(event.order());
        }
        if (hasRequest && event.request() != null) {
            event.request().write(json.name("request"));
        }
        json.endObject();
        parcel.end();
    }

    /**
     * Writes a heartbeat: all events up to a place are before it.
     *
     * @param timestamp that of the last command
     * @param nowMs     milliseconds since 1970
     */
    public void heartbeat(final Cursor place, final long timestamp, final int date, final long nowMs) {
        json.startObject().name("id").text(place + "_" + nowMs);
        head("heartbeat", place.sequence(), timestamp, date);
        json.name("sent_at").text(Instant.ofEpochMilli(nowMs).toString()).endObject();
        parcel.end();
    }

    private void head(final String type, final BookEvent event) {
        head(type, event.sequence(), event.timestamp(), event.bookDate());
    }

    private void head(final String type, final long sequence, final long timestamp, final int date) {
        if (date != bookDate) {
            bookDate = date;
            bookDateText = date(date);
        }
        json.name("type").text(type).name("schema").plain(SCHEMA).name("sequence").plain(sequence).name("timestamp").plain(timestamp)
            .name("book_date").text(bookDateText);
    }

    private void payment(final PaymentEvent payment) {
        final Movement first = payment.first();
        order(payment.operation(), payment.isEntry(), payment.id(), first.reference());
        final boolean isOfOnePayee = payment.isCall() && first.posting().userData32() != 0;
        if (!first.posting().rule().isEmpty() && !isOfOnePayee) {
            json.name("rule").escaped(first.posting().rule()).name("rule_version").plain(first.posting().ruleVersion());
        }
        if (payment.isCall()) {
            step(payment.operation(), first.posting().order().terms());
        }
        summary(first.posting(), payment.amount());
        if (first.posting().key() != 0) {
            json.name("key").plain(first.posting().key());
        }
        legs(payment.movements());
    }

    private void expiry(final ExpiryEvent expiry) {
        final Movement movement = expiry.movement();
        id("hold_id", movement.posting().reference());
        unlessEmpty("reference", movement.reference());
        summary(movement.posting(), movement.posting().amount());
        legs(expiry.isInPayment() ? List.of() : List.of(movement));
    }

    private void order(final Operation operation, final boolean isEntry, final Id128 id, final String reference) {
        json.name("op").text(isEntry && (operation == Operation.TRANSFER || operation == Operation.HOLD) ? "entry" : operation.text());
        id("payment_id", id);
        unlessEmpty("reference", reference);
    }

    private void repeat(final RepeatEvent repeat) {
        final OrderTerms terms = repeat.call().order();
        final boolean addsNumber = terms.channel().channel() != 0;
        head(addsNumber ? "channel_number" : "attempt_used", repeat);
        json.name("op").text(repeat.call().operation().text());
        if (repeat.result() != ResultCode.EXISTS) {
            json.name("result").text(repeat.result().text());
        }
        if (addsNumber) {
            unlessEmpty("scope", terms.scope());
            json.name("number").escaped(terms.number());
            step(repeat.call().operation(), terms);
        }
    }

    private void step(final Operation call, final OrderTerms terms) {
        unlessEmpty("step_number", terms.stepNumber());
        if (terms.attempt() != 0) {
            json.name(call == Operation.CLOSE_DISPUTE ? "round" : "attempt").plain(terms.attempt());
        }
        if (terms.channel().channel() != 0) {
            json.name("channel").unsigned(terms.channel().channel()).name("channel_number").escaped(terms.channel().number());
        }
        if (!terms.metadata().isEmpty()) {
            json.name("metadata").startObject();
            terms.metadata().forEach((key, value) -> json.escapedName(key).escaped(value));
            json.endObject();
        }
    }

    private void state(final OrderView view) {
        unlessEmpty("scope", view.scope());
        json.name("number").escaped(view.number());
        final OrderRecord order = view.record();
        if (order != null) {
            json.name("state").text(order.state().text()).name("order").startObject().name("amount").unsigned(order.amount())
                .name("reserved").unsigned(order.reserved()).name("captured").unsigned(order.captured()).name("fee").unsigned(order.fee())
                .name("net").plain(order.net()).name("refunded").unsigned(order.refunded())
                .name("fee_refunded").unsigned(order.feeRefunded()).name("disputed").unsigned(order.disputed())
                .name("charged_back").unsigned(order.chargedBack()).name("kept").plain(order.kept());
            if (order.payeeFigures().size() > 1 || order.payeeFigures().stream().anyMatch(payee -> payee.ruleVersion() != 0)) {
                ListWriter.writePayees(order.payeeFigures(), json);
            }
            json.endObject();
        }
    }

    private void unlessEmpty(final String name, final String text) {
        if (text != null && !text.isEmpty()) {
            json.name(name).escaped(text);
        }
    }

    private void summary(final Posting first, final long amount) {
        json.name("ledger").plain(Integer.toUnsignedLong(first.ledger())).name("amount").unsigned(amount);
        if (!first.userData128().equals(Id128.ZERO)) {
            id("user_data_128", first.userData128());
        }
        if (first.userData64() != 0) {
            json.name("user_data_64").unsigned(first.userData64());
        }
        if (first.userData32() != 0 && first.order() == null) { // that of a call only tells the payee of its leg
            json.name("user_data_32").plain(Integer.toUnsignedLong(first.userData32()));
        }
    }

    private void legs(final List<Movement> movements) {
        json.name("legs").startArray();
        for (final Movement movement : movements) {
            final Posting posting = movement.posting();
            json.startObject().name("kind").text(movement.kind());
            if (!posting.expired()) {
                id("id", posting.id());
            }
            if (posting.order() != null) {
                json.name("step").text(posting.order().step().text()).name("role").text(posting.order().roleText());
            }
            links(movement);
            json.name("ledger").plain(Integer.toUnsignedLong(posting.ledger())).name("code").plain(posting.code())
                .name("amount").unsigned(posting.amount()).name("pending").plain(movement.pending()).name("posted")
                .plain(movement.posted());
            account("debit", posting.debit(), posting.debitUnconfirmedChange(), posting.debitAvailable());
            account("credit", posting.credit(), posting.creditUnconfirmedChange(), posting.creditAvailable());
            json.endObject();
        }
        json.endArray();
    }

    private void links(final Movement movement) {
        final Posting posting = movement.posting();
        if (posting.kind() == Operation.REFUND || posting.kind() == Operation.REVERSE) {
            id("original_id", posting.reference());
            if (posting.kind() == Operation.REVERSE && !posting.endsHold()) {
                json.name("ends_hold").bool(false);
            }
        } else if (posting.kind() == Operation.HOLD && !posting.expired()) {
            json.name("timeout_s").plain(Integer.toUnsignedLong(movement.timeoutS()));
            if ((movement.flags() & TransferFlags.CLOSING_DEBIT) != 0) {
                json.name("closing_debit").bool(true);
            }
            if ((movement.flags() & TransferFlags.CLOSING_CREDIT) != 0) {
                json.name("closing_credit").bool(true);
            }
        } else if (posting.kind() != Operation.TRANSFER && !Operations.isConfirmation(posting.kind().number())) {
            id("hold_id", posting.reference());
            json.name("ends_hold").bool(posting.endsHold());
            if (movement.timeoutS() != 0) {
                json.name("timeout_s").plain(Integer.toUnsignedLong(movement.timeoutS()));
            }
        }
    }

    private void account(final String side, final Balances after, final long unconfirmedChange, final long available) {
        json.name(side).startObject().name("account_id").unsigned(after.accountId()).name("version").unsigned(after.version())
            .name("debits_pending").unsigned(after.debitsPending()).name("debits_posted").unsigned(after.debitsPosted())
            .name("credits_pending").unsigned(after.creditsPending()).name("credits_posted").unsigned(after.creditsPosted());
        if ((after.unconfirmed() | unconfirmedChange) != 0) {
            json.name("unconfirmed").unsigned(after.unconfirmed()).name("unconfirmed_change").plain(unconfirmedChange);
        }
        if (available != ResultFrame.NONE) {
            json.name("available").plain(available);
        }
        json.endObject();
    }

    private void decline(final DeclineEvent decline) {
        order(decline.command().operation(), decline.isEntry(), decline.id(), decline.reference());
        final OrderTerms call = decline.command().order();
        unlessEmpty("step_number", call == null ? null : call.stepNumber());
        json.name("result").text(decline.result().text());
        if (decline.leg() != 0) {
            json.name("leg").plain(decline.leg());
        }
        if (decline.figures() != null) {
            json.name("available").plain(decline.figures().available());
        }
        if (decline.figures() != null && call == null) {
            json.name("limit").unsigned(decline.figures().limit());
        }
        command(decline.command());
    }

    private void change(final ChangeEvent change) {
        final Command command = change.command();
        final boolean isName = command.operation() == Operation.SET_NAME;
        if (command.operation() == Operation.SET_RULE) {
            head("rule_change", change);
            json.name("rule").escaped(command.rule()).name("rule_version").plain(command.ruleVersion());
        } else if (isName && command.names().subject() != Names.Subject.ACCOUNT) {
            head("name_change", change);
        } else {
            head("account_change", change);
            json.name("account_id").unsigned(isName ? command.names().number() : command.id().lo());
        }
        json.name("op").text(command.operation().text());
        command(command);
    }

    private void command(final Command command) {
        command.encode(batch.clear());
        if (!command.fees().isEmpty()) {
            batch.fees(0, command.fees());
        } else if (command.order() != null) {
            batch.references(List.of(command));
        }
        CommandWriter.writeMembers(batch.buffer(), 0, json.name("command").startObject());
        CommandWriter.writeDetails(batch.buffer(), 0, IntStream.range(1, batch.count()).mapToObj(i -> i << CommandFrame.SHIFT).toList(),
            json);
        json.endObject();
    }

    private void dayCut(final DayCutEvent cut) {
        json.name("closed_book_date").text(date(cut.closedBookDate())).name("totals").startArray();
        for (final TrialBalanceRecord row : cut.totals()) {
            json.startObject().name("ledger").plain(Integer.toUnsignedLong(row.ledger())).name("code").plain(row.code())
                .name("debits_pending").sum(row.debitsPending()).name("debits_posted").sum(row.debitsPosted())
                .name("credits_pending").sum(row.creditsPending()).name("credits_posted").sum(row.creditsPosted()).endObject();
        }
        json.endArray();
    }

    private void id(final String name, final Id128 id) {
        json.name(name).id(id.hi(), id.lo());
    }

    private static String date(final int epochDay) {
        return epochDay == 0 ? null : LocalDate.ofEpochDay(epochDay).toString();
    }
}
