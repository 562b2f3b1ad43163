package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rules for the attempts and the forms of an order. */
final class ModelAttempts {
    private static final String TRANSFER = "transfer";
    private static final String ENTRY = "entry";
    private static final int FOUND_ATTEMPTS = 16;

    private final ModelState state;

    /** Name and attempt from which an id follows. */
    private record Origin(String name, int attempt, String reference) {
        Id128 id(final String otherName, final int step) {
            return attempt + step == 0 ? Id128.ZERO : ReferenceIds.id(otherName, reference, attempt + step);
        }

        boolean isOfPayment() {
            return name.equals(ENTRY) || name.equals(TRANSFER);
        }

        String otherForm() {
            return name.equals(ENTRY) ? TRANSFER : ENTRY;
        }
    }

    ModelAttempts(final ModelState state) {
        this.state = state;
    }

    static boolean isPayment(final Command command) {
        return command.operation() == Operation.PAY || Payment.isLeg(command.operation())
            || command.operation() == Operation.CONFIRM || command.operation() == Operation.UNCONFIRM;
    }

    /** A declined id, and the later leg that has its next attempt together with it. */
    static List<ModelRecord> declinedTogether(final ModelState state, final ModelRecord decline, final long now) {
        final int number = decline.declined().details().leg();
        final ModelRecord leg = number < 2 || state.rules() < 4 ? null : state.records().known(LegIds.leg(decline.id(), number), now);
        return ModelNumber.isDeclined(leg) && leg.sequence() == decline.sequence() + number - 1 ? List.of(decline, leg) : List.of(decline);
    }

    boolean isPaymentOfNumber(final Command command) {
        final Origin origin = origin(command);
        return origin != null && origin.isOfPayment();
    }

    /**
     * Evaluates a command with a new id.
     *
     * @param before command that is linked to it; null = none
     * @return null = it may go on
     */
    Result evaluate(final Stamped stamped, final Command before) {
        final Command command = stamped.command();
        final Origin origin = origin(command);
        final Result ofOtherForm = origin != null && origin.isOfPayment() ? otherForm(stamped, origin) : null;
        if (ofOtherForm != null) {
            return ofOtherForm;
        }
        final List<Id128> previous = previous(command);
        final boolean hasPassed = before != null && isPayment(before) && isPayment(command) && previous.equals(List.of(before.reference()));
        final List<ModelRecord> known = previous.stream().map(id -> firstKnownLeg(id, stamped.timestamp())).filter(Objects::nonNull)
            .toList();
        final boolean follows = previous.isEmpty() || (hasPassed && state.rules() >= 3)
            || (!known.isEmpty() && known.stream().allMatch(record -> isOpen(record, stamped.timestamp())));
        if (follows && (origin == null || areEarlierDeclined(stamped, origin))) {
            return known.stream().anyMatch(state::belongsToOrder) ? stamped.decline(ResultCode.BELONGS_TO_ORDER) : null;
        }
        return stamped.decline(
            ModelChecks.first(isPayment(command) ? ModelPostings.shape(command) : null, ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED));
    }

    /** Gives the declines that a command names their next attempt, at the time of another command. */
    void follow(final Command command, final Stamped now) {
        for (final Id128 id : state.rules() < 3 ? List.<Id128>of() : previous(command)) {
            final ModelRecord record = firstKnownLeg(id, now.timestamp());
            if (record != null && isOpen(record, now.timestamp())) {
                if (!record.id().equals(id)) {
                    final Command leg = record.content();
                    state.insertBareId(now, leg.toBuilder().id(id).flags(leg.flags() & ~TransferFlags.HAS_REFERENCE).build(),
                        ModelRecord.DECLINED, record.declined().with(ModelLegs.atLeg(legOf(id, record))));
                }
                declinedTogether(state, state.records().known(id, now.timestamp()), now.timestamp())
                    .forEach(decline -> state.records().replace(decline.refunded(1)));
            }
        }
    }

    private Result otherForm(final Stamped stamped, final Origin origin) {
        final ModelRecord other = state.records().known(origin.id(origin.otherForm(), 0), stamped.timestamp());
        if (state.belongsToOrder(other)) {
            return stamped.decline(ResultCode.BELONGS_TO_ORDER);
        }
        if (other != null) {
            return other.has(ModelRecord.DECLINED) ? stamped.alreadyFailed(other.declined())
                : stamped.decline(other.has(ModelRecord.TOMBSTONE) ? ResultCode.ALREADY_REVERSED : ResultCode.EXISTS_WITH_DIFFERENT_FLAGS);
        }
        final ModelRecord next = state.records().known(origin.id(ENTRY, 1), stamped.timestamp());
        if (next == null || next.has(ModelRecord.TOMBSTONE)) {
            return null;
        }
        final ModelRecord leg = firstKnownLeg(stamped.command().id(), stamped.timestamp());
        return leg == null || !leg.has(ModelRecord.DECLINED) ? stamped.decline(ResultCode.ID_ALREADY_FAILED)
            : stamped.alreadyFailed(leg.declined()).with(ModelLegs.atLeg(legOf(stamped.command().id(), leg)));
    }

    private boolean areEarlierDeclined(final Stamped stamped, final Origin origin) {
        final List<String> names = origin.isOfPayment() ? List.of(ENTRY, TRANSFER) : List.of(origin.name());
        return IntStream.range(2, origin.attempt()).boxed().flatMap(back -> names.stream().map(name -> origin.id(name, -back)))
            .map(id -> state.records().known(id, stamped.timestamp()))
            .allMatch(record -> record == null || record.has(ModelRecord.DECLINED));
    }

    /** Ids under which the attempt before a command may be known. */
    private List<Id128> previous(final Command command) {
        final Origin origin = origin(command);
        return Stream.of(isPayment(command) ? command.reference() : command.previousId(),
            origin == null ? Id128.ZERO : origin.id(origin.isOfPayment() ? origin.otherForm() : origin.name(), -1))
            .filter(id -> !id.equals(Id128.ZERO)).toList();
    }

    private Origin origin(final Command command) {
        if (state.rules() < 3 || command.merchantReference().isEmpty()) {
            return null;
        }
        final int attempts = isPayment(command) && command.reference().equals(Id128.ZERO) ? 1 : FOUND_ATTEMPTS;
        final List<String> names = isPayment(command) ? List.of(ENTRY, TRANSFER)
            : command.operation() == Operation.CAPTURE ? List.of("capture", ENTRY, TRANSFER) : List.of(command.operation().text());
        return IntStream.rangeClosed(1, attempts).boxed()
            .flatMap(attempt -> names.stream().map(name -> new Origin(name, attempt, command.merchantReference())))
            .filter(origin -> origin.id(origin.name(), 0).equals(command.id())).findFirst().orElse(null);
    }

    private ModelRecord firstKnownLeg(final Id128 id, final long now) {
        return IntStream.rangeClosed(1, state.hasOlderRecords() ? Payment.MAX_LEGS : 1)
            .mapToObj(leg -> state.records().known(LegIds.leg(id, leg), now))
            .filter(record -> record != null && (state.rules() < 4 || record.id().equals(id) || record.has(ModelRecord.DECLINED)))
            .findFirst().orElse(null);
    }

    private static int legOf(final Id128 payment, final ModelRecord record) {
        return IntStream.rangeClosed(1, Payment.MAX_LEGS).filter(leg -> LegIds.leg(payment, leg).equals(record.id())).findFirst()
            .orElseThrow();
    }

    private boolean isOpen(final ModelRecord record, final long now) {
        return record.has(ModelRecord.DECLINED)
            && declinedTogether(state, record, now).stream().allMatch(decline -> decline.settled() == 0);
    }
}
