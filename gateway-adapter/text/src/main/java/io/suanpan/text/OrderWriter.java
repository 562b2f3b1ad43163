package io.suanpan.text;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.Result;
import java.util.List;
import java.util.Map;

/** Writes the terms of calls on orders, and the orders in their answers. Stateless. */
final class OrderWriter {
    private static final int KEY_BYTES = 96;

    private OrderWriter() {}

    /** Scope and numbers of a call, as the members that its answer repeats. */
    static String key(final OrderTerms terms) {
        final JsonBytes out = new JsonBytes(KEY_BYTES);
        unlessEmpty(Field.SCOPE, terms.scope(), out);
        writeNumbers(terms, out);
        if (terms.number().isEmpty()) {
            writeChannel(terms.channel().channel(), terms.channel().number(), out);
        }
        return out.toString();
    }

    /** Writes the members that a call has in its extensions. */
    static void writeTerms(final OrderTerms terms, final JsonBytes out) {
        writeNumbers(terms, out);
        if (!terms.payers().isEmpty()) {
            writeParties(Field.PAYERS, terms.payers(), out);
        }
        if (!terms.payees().isEmpty()) {
            writeParties(Field.PAYEES, terms.payees(), out);
        }
        if (!terms.metadata().isEmpty()) {
            writeMetadata(terms.metadata(), out);
        }
        unlessEmpty(Field.CHANNEL_NUMBER, terms.channel().number(), out);
    }

    /** Writes the members of the answer to {@code find_order}. */
    static void writeFound(final Result result, final JsonBytes out) {
        out.name("result").text(result.code().text()).name("sequence").plain(result.sequence()).name("timestamp").plain(result.timestamp());
        unlessEmpty(Field.SCOPE, result.found().scope(), out);
        unlessEmpty(Field.NUMBER, result.found().number(), out);
    }

    /** Writes the members of a result that has an order. */
    static void writeResult(final Result result, final JsonBytes out) {
        final OrderRecord order = result.order();
        out.name("result").text(result.code().text());
        if (result.replayed()) {
            out.name("replayed").bool(true);
        }
        out.name("sequence").plain(result.sequence()).name("timestamp").plain(result.timestamp()).name("state").text(order.state().text());
        if (result.reason() != null) {
            out.name("reason").text(result.reason().text());
        }
        if (!order.hasArrived()) {
            out.name("arrived").bool(false);
        }
        FeeMembers.unlessZero("next_attempt", order.nextAttempt(), out);
        writeFigures(order, out);
        final boolean isLookup = result.operation() == Operation.LOOKUP_ORDER;
        if (!isLookup && result.operation() != Operation.PAY_ORDER && result.amount() != CommandFrame.ALL) {
            out.name("step_amount").plain(result.amount());
        }
        if (result.figures() != null) {
            out.name("available").plain(result.figures().available());
        }
        writeId(result.id(), out);
        if (isLookup) {
            writeLookup(order, out);
        } else if (!order.payeeFigures().isEmpty()) {
            writePayees(order.payeeFigures(), out);
        }
    }

    private static void writeFigures(final OrderRecord order, final JsonBytes out) {
        out.name("attempt").plain(order.attempt())
            .name("payer").unsigned(order.payer())
            .name("payee").unsigned(order.payee())
            .name("ledger").plain(Integer.toUnsignedLong(order.ledger()))
            .name("code").plain(order.code())
            .name("amount").plain(order.amount())
            .name("reserved").plain(order.reserved())
            .name("captured").plain(order.captured())
            .name("fee").plain(order.fee())
            .name("net").plain(order.net())
            .name("refunded").plain(order.refunded())
            .name("fee_refunded").plain(order.feeRefunded())
            .name("disputed").plain(order.disputed())
            .name("charged_back").plain(order.chargedBack());
        FeeMembers.unlessZero("rule_version", order.ruleVersion(), out);
    }

    private static void writeLookup(final OrderRecord order, final JsonBytes out) {
        out.name("kept").plain(order.kept());
        unlessEmpty(Field.RULE, order.rule(), out);
        writeParties(Field.PAYERS, order.payers(), out);
        writePayees(order.payeeFigures(), out);
        writeMetadata(order.metadata(), out);
        FeeMembers.unlessZero("events_omitted", order.eventsOmitted(), out);
        out.name("timeline").startArray();
        order.timeline().forEach(event -> writeEvent(event, out));
        out.endArray();
    }

    private static void writeEvent(final OrderEvent event, final JsonBytes out) {
        out.startObject().name("kind").text(event.kind().text()).name("result").text(event.result().text());
        unlessEmpty(Field.NUMBER, event.number(), out);
        out.name("attempt").plain(event.attempt()).name("amount").plain(event.amount());
        FeeMembers.unlessZero("fee", event.fee(), out);
        FeeMembers.unlessZero("payer", event.payer(), out);
        FeeMembers.unlessZero("payee", event.payee(), out);
        FeeMembers.unlessZero("round", event.round(), out);
        FeeMembers.unlessZero("timeout_s", Integer.toUnsignedLong(event.timeoutS()), out);
        if (event.feeReturned()) {
            out.name("fee_returned").bool(true);
        }
        if (event.byChannel()) {
            out.name("by_channel").bool(true);
        }
        writeChannel(event.channel(), event.channelNumber(), out);
        if (!event.metadata().isEmpty()) {
            writeMetadata(event.metadata(), out);
        }
        writeId(event.id(), out);
        RecordFormatter.writeBookDate(event.bookDate(), out.name("timestamp").plain(event.timestamp()).name("book_date"));
        out.endObject();
    }

    private static void writeNumbers(final OrderTerms terms, final JsonBytes out) {
        unlessEmpty(Field.NUMBER, terms.stepNumber(), out);
        unlessEmpty(terms.stepNumber().isEmpty() ? Field.NUMBER : Field.ORDER_NUMBER, terms.number(), out);
    }

    private static void writeParties(final Field side, final List<Party> parties, final JsonBytes out) {
        out.name(side.text()).startArray();
        for (final Party party : parties) {
            out.startObject().name(OrderMembers.ACCOUNT).unsigned(party.account()).name(OrderMembers.AMOUNT).plain(party.amount());
            unlessEmpty(Field.RULE, party.rule(), out);
            out.endObject();
        }
        out.endArray();
    }

    static void writePayees(final List<PayeeRecord> payees, final JsonBytes out) {
        out.name(Field.PAYEES.text()).startArray();
        for (final PayeeRecord payee : payees) {
            out.startObject().name(OrderMembers.ACCOUNT).unsigned(payee.account()).name(OrderMembers.AMOUNT).plain(payee.amount())
                .name("reserved").plain(payee.reserved())
                .name("captured").plain(payee.captured())
                .name("fee").plain(payee.fee())
                .name("refunded").plain(payee.refunded())
                .name("fee_refunded").plain(payee.feeRefunded())
                .name("disputed").plain(payee.disputed())
                .name("charged_back").plain(payee.chargedBack())
                .name("kept").plain(payee.kept());
            unlessEmpty(Field.RULE, payee.rule(), out);
            FeeMembers.unlessZero("rule_version", payee.ruleVersion(), out);
            out.endObject();
        }
        out.endArray();
    }

    private static void writeChannel(final long channel, final String number, final JsonBytes out) {
        FeeMembers.unlessZero(Field.CHANNEL.text(), channel, out);
        unlessEmpty(Field.CHANNEL_NUMBER, number, out);
    }

    private static void writeMetadata(final Map<String, String> metadata, final JsonBytes out) {
        out.name(Field.METADATA.text()).startObject();
        metadata.forEach((key, value) -> out.escapedName(key).escaped(value));
        out.endObject();
    }

    private static void writeId(final Id128 id, final JsonBytes out) {
        if (!id.equals(Id128.ZERO)) {
            out.name(Field.ID.text()).id(id.hi(), id.lo());
        }
    }

    /** Writes a member that is a text, if it has one. */
    static void unlessEmpty(final Field member, final String text, final JsonBytes out) {
        if (!text.isEmpty()) {
            out.name(member.text()).escaped(text);
        }
    }
}
