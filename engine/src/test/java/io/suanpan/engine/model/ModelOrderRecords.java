package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Moves the money of one call on an order, and leaves the records that docs/reference/state-digest.md describes. */
final class ModelOrderRecords {
    private static final char END_OF_ITEM = 31;

    private final ModelState state;
    private final ModelOrder order;
    private final Stamped call;
    private final int ruleRow;
    private int notes;
    private int marksOfCapture;

    ModelOrderRecords(final ModelOrder order, final Stamped call, final ModelFeeRules.Version rule) {
        this.state = order.number().state();
        this.order = order;
        this.call = call;
        this.ruleRow = rule == null ? 0 : rule.row();
    }

    void pay(final Id128 id, final List<ModelMove> moves) {
        follow(order.declinedPayments());
        new ModelNetChecks(state, moves).count();
        post(id, moves, opening(moves.get(0).kind()), call.command().timeoutS());
        text(text(call.command().order().metadata()), 0, call);
    }

    static String text(final Map<String, String> metadata) {
        return metadata.keySet().stream().sorted(Comparator.comparing(key -> key.codePoints().toArray(), Arrays::compare))
            .map(key -> key + END_OF_ITEM + metadata.get(key) + END_OF_ITEM).collect(Collectors.joining());
    }

    void decline(final CommandBuilder content, final Result result) {
        follow(order.declinedPayments());
        final Command declined = content.flags(TransferFlags.HAS_REFERENCE).order(call.command().order()).build();
        state.insertBareId(call, declined, ModelRecord.DECLINED | (declined.operation() == Operation.HOLD ? ModelRecord.TOOK_ALL : 0)
            | opening(declined.operation()).number() << ModelRecord.STEP_SHIFT, result);
    }

    void step(final ModelNote note, final List<ModelMove> moves, final int timeoutS) {
        final Kind kind = note.event().kind();
        final Stamped first = at(note.event().timestamp());
        final List<Id128> newlyMarked = state.rules() < 7 || !note.isDone(Kind.CAPTURE) || !sharesFees() ? List.of()
            : Stream.concat(order.events().stream().filter(event -> event.isDone(Kind.CAPTURE)
                && !order.postings().get(0).target().sharesFees()), Stream.of(note)).map(capture -> capture.event().id()).toList();
        for (final ModelMove move : moves) {
            if (move.target() != null && (move.target().kind() == Operation.REFUND || move.target().kind() == Operation.REVERSE)) {
                change(move.target().content().reference(), sale -> sale.refunded(-move.amount()));
            } else if (move.kind() == Operation.REFUND || move.kind() == Operation.REVERSE) {
                final boolean isBack = move.debit() == move.target().content().creditAccountId();
                change(move.target().id(), original -> original.refunded(isBack ? move.amount() : -move.amount()));
            }
        }
        final long taken = note.isOutcome() ? order.won(order.last(note.event().number(), Kind.DISPUTE)) - note.won()
            : note.isDone(Kind.DISPUTE) ? note.event().amount() : 0;
        if (taken > 0 || (taken < 0 && -taken == order.takenByDisputes())) {
            order.postings().stream().filter(ModelMove::isSale)
                .forEach(leg -> change(leg.target().id(), sale -> sale.marked(ModelRecord.DISPUTED, taken > 0)));
        }
        if ((note.isDone(Kind.CAPTURE) && sharesFees())
            || (state.rules() >= 6 && note.isDone(Kind.REFUND) && note.has(OrderFrames.KEEP_FEES) && order.first().role() == 0)) {
            order.postings().stream().filter(ModelMove::isSale)
                .forEach(leg -> change(leg.target().id(), sale -> sale.marked(ModelRecord.ORDER_FEES, true)));
        }
        final OrderTerms terms = call.command().order();
        final boolean guards = state.rules() >= 7 && note.isDone(Kind.REFUND) && terms.scope().isEmpty()
            && order.made(terms.stepNumber(), Kind.REFUND).stream().noneMatch(made -> made.isDone(Kind.REFUND));
        markSales(guards, moves);
        new ModelNetChecks(state, moves).count();
        if (kind == Kind.CANCELLATION) {
            follow(order.declinedPayments());
            follow(order.declinedHolds());
            order.nextAttempts().forEach(id -> state.entomb(first.with(Command.of(Operation.REVERSE).id(order.nextNote(1)).reference(id)
                .build())));
        }
        state.insertNote(first, note.content().id(order.nextNote(++notes)).build(), note);
        text(note.event().number(), 0, first);
        if (note.terms() != null) {
            insertText(note.terms(), first);
        }
        text(text(note.call().order().metadata()), 257, first);
        newlyMarked.forEach(capture -> noteKey(capture, first));
        if (guards) {
            final ModelNumber number = new ModelNumber(state, "", terms.stepNumber(), call.timestamp());
            final Id128 plain = number.id("refund", number.afterDeclines("refund"));
            moves.stream().filter(ModelMove::isSale).map(move -> move.target().id())
                .filter(sale -> !sale.equals(order.postings().get(0).target().id()))
                .forEach(sale -> state.insertBareId(first, Command.of(Operation.REFERENCE).id(ModelNumber.refundId(sale, plain))
                    .code(ModelNote.GUARD).order(terms).build(), ModelRecord.TOMBSTONE, null));
        }
        if (kind == Kind.CAPTURE && note.has(OrderFrames.BY_CHANNEL)) {
            countUnreserved(moves);
        }
        post(note.event().id(), moves, kind, timeoutS);
    }

    private void markSales(final boolean guards, final List<ModelMove> moves) {
        final List<Id128> sales = order.postings().stream().filter(ModelMove::isSale).map(sale -> sale.target().id()).toList();
        final boolean hasExcess = state.rules() >= 7
            && sales.stream().map(order.number()::known).anyMatch(sale -> sale.settled() > sale.content().amount());
        final boolean wasRefunded = state.rules() >= 7 && order.number().scope().isEmpty()
            && order.events().stream().anyMatch(event -> event.isDone(Kind.REFUND));
        sales.forEach(id -> change(id, sale -> sale.marked(ModelRecord.EXCESS, hasExcess)));
        sales.stream().filter(id -> guards && !id.equals(order.postings().get(0).target().id()))
            .filter(id -> moves.stream().noneMatch(move -> move.isSale() && move.target().id().equals(id)))
            .forEach(id -> change(id, sale -> sale.marked(ModelRecord.UNGUARDED, true)));
        marksOfCapture = (hasExcess ? ModelRecord.EXCESS : 0) | (wasRefunded ? ModelRecord.UNGUARDED : 0);
    }

    /** Counts each payer whose hold has ended, and the fees on top that have no hold. */
    private void countUnreserved(final List<ModelMove> moves) {
        moves.stream().filter(move -> move.kind() == Operation.CAPTURE && move.target().status() != HoldStatus.HELD).map(ModelMove::debit)
            .distinct().forEach(payer -> state.velocities().use(payer, 0, 1, state.bookDate()));
        moves.stream().filter(move -> move.kind() == Operation.TRANSFER && move.debit() == order.holds().get(0).debit())
            .forEach(fee -> state.velocities().use(fee.debit(), fee.amount(), 0, state.bookDate()));
    }

    private void noteKey(final Id128 capture, final Stamped time) {
        final ModelNote made = order.events().stream().filter(event -> event.isDone() && event.isAttemptToPay()).findFirst().orElseThrow();
        state.insertBareId(time, Command.of(Operation.REFERENCE).id(LegIds.leg(capture, -1)).code(ModelNote.KEY)
            .reference(order.number().id(ModelNumber.ENTRY, 1)).userData128(made.event().id()).order(call.command().order()).build(),
            ModelRecord.TOMBSTONE, null);
    }

    void repeat(final ModelNote event, final int attempt) {
        insertText(Command.of(Operation.REFERENCE).amount(event.event().timestamp()).ledger(attempt).code(ModelNote.REPEAT), call);
    }

    private boolean sharesFees() {
        return state.rules() >= 6 && !order.postings().isEmpty() && order.hasMoreThanRates();
    }

    private void follow(final List<ModelRecord> declines) {
        declines.stream().filter(decline -> decline.settled() == 0).forEach(decline -> state.records().replace(decline.refunded(1)));
    }

    private void change(final Id128 id, final UnaryOperator<ModelRecord> change) {
        state.records().replace(change.apply(order.number().known(id)));
    }

    private void text(final String text, final int code, final Stamped time) {
        ModelNote.contents(text).forEach(content -> insertText(content.code(code), time));
    }

    private void insertText(final CommandBuilder content, final Stamped time) {
        state.insertBareId(time, content.id(order.nextNote(++notes)).order(call.command().order()).build(), ModelRecord.TOMBSTONE, null);
    }

    private void post(final Id128 id, final List<ModelMove> moves, final Kind step, final int timeoutS) {
        final boolean isLastFirst = List.of(Kind.REFUND, Kind.CANCELLATION, Kind.CAPTURE_FAILED, Kind.REVERSAL).contains(step);
        for (int made = 1; made <= moves.size(); made++) {
            final int leg = isLastFirst ? moves.size() + 1 - made : made;
            final ModelMove move = moves.get(leg - 1);
            final Stamped time = at(call.timestamp() - moves.size() + made);
            final CommandBuilder content = Command.of(move.kind() == Operation.RELEASE ? Operation.REVERSE : move.kind())
                .id(LegIds.leg(id, leg)).debitAccountId(move.debit()).creditAccountId(move.credit()).amount(move.amount())
                .reference(move.target() == null ? Id128.ZERO : move.target().id()).ledger(state.account(move.debit()).ledger())
                .order(call.command().order())
                .code(move.code()).flags(TransferFlags.HAS_REFERENCE | (leg < moves.size() ? TransferFlags.MORE_LEGS : 0)
                    | (move.kind() == Operation.CAPTURE && !move.endsHold() ? TransferFlags.NOT_FINAL : 0)
                    | (move.kind() == Operation.RELEASE && move.amount() < state.reserved(move.target()) ? TransferFlags.NOT_FINAL : 0)
                    | (ModelNote.takes(step) && move.kind() != Operation.REFUND ? call.command().flags() & OrderFrames.BY_CHANNEL : 0));
            final int marks = move.role() << ModelRecord.ROLE_SHIFT
                | (move.role() == ModelMove.DISPUTE_FEE && call.command().operation() == Operation.CLOSE_DISPUTE ? Kind.DISPUTE_FEE : step)
                    .number() << ModelRecord.STEP_SHIFT
                | (step == Kind.CAPTURE && move.isSale() ? marksOfCapture : 0)
                | (state.rules() >= 7 && move.kind() == Operation.HOLD ? ModelRecord.NOTES_REPEATS : 0)
                | (step == Kind.CAPTURE && move.isSale() && sharesFees() ? ModelRecord.ORDER_FEES : 0)
                | (state.rules() >= 6 && step == Kind.CAPTURE && move.isSale() && order.takenByDisputes() > 0 ? ModelRecord.DISPUTED : 0);
            move(move, timeoutS);
            switch (move.kind()) {
                case HOLD ->
                    state.records().keep(ModelHold.placed(state.insert(time, content.timeoutS(timeoutS).ruleVersion(ruleRow).build(),
                        HoldStatus.HELD, marks | ModelRecord.TOOK_ALL), timeoutS == 0 ? 0 : ModelHold.dueNs(call.timestamp(), timeoutS)));
                case RELEASE -> state.insert(time, content.build(), null, Reversed.HOLD, marks);
                case REVERSE -> state.insert(time, content.build(), null, Reversed.POSTING, marks);
                case INCREMENT -> state.insert(time, content.timeoutS(timeoutS).build(), null, marks);
                case REFUND -> state.insert(time, content.build(), null, marks);
                default -> state.insert(time, content.timeoutS(leg == 1 ? ruleRow : 0).build(), null, marks);
            }
        }
    }

    private void move(final ModelMove move, final int timeoutS) {
        final ModelHold hold = move.target() == null ? null : state.records().live(move.target().id());
        switch (move.kind()) {
            case HOLD -> state.books().move(move.debit(), move.credit(), move.amount(), 0);
            case RELEASE -> {
                if (call.command().operation() == Operation.REVERSE_ORDER) {
                    state.lower(hold, move.amount());
                } else {
                    state.giveBack(hold, HoldStatus.RELEASED);
                }
            }
            case CAPTURE -> {
                final long excess = move.amount() - state.reserved(move.target());
                if (excess > 0) {
                    state.velocities().use(move.debit(), excess, 0, state.bookDate());
                }
                if (move.target().status() == HoldStatus.HELD) {
                    state.capture(hold, move.amount(), move.endsHold());
                } else {
                    state.books().move(move.debit(), move.credit(), 0, move.amount());
                }
            }
            case INCREMENT -> {
                state.books().move(move.debit(), move.credit(), move.amount(), 0);
                state.records().keep(
                    hold.raised(move.amount()).expiring(timeoutS == 0 ? hold.expiryNs() : ModelHold.dueNs(call.timestamp(), timeoutS)));
            }
            default -> state.books().move(move.debit(), move.credit(), 0, move.amount());
        }
    }

    private Stamped at(final long timestamp) {
        return new Stamped(call.command(), timestamp, call.sequence());
    }

    private static Kind opening(final Operation record) {
        return record == Operation.HOLD ? Kind.AUTHORIZATION : Kind.PAYMENT;
    }
}
