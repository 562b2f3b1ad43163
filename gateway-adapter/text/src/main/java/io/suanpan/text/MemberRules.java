package io.suanpan.text;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.RuleNames;
import java.util.HashMap;
import java.util.Map;

/** Checks that the members of an object fit its operation and each other, and derives its ids. Stateless. */
final class MemberRules {
    private static final Fields OF_CLOCK = Fields.of(Field.OP).needs(Field.AT_NS);
    private static final Fields OF_ENTRY = Fields.ORDER.and(Fields.CONTENT).and(Field.OP, Field.PREVIOUS_ID, Field.DRY_RUN)
        .needs(Field.LEGS);
    private static final Map<String, Operation> OPERATIONS = new HashMap<>();
    private static final Map<String, Field> FIELDS = new HashMap<>();
    private static final Map<String, String> FOR_ORDERS = Map.of("pay", "pay_order", "entry", "pay_order", "transfer", "pay_order", "hold",
        "pay_order", "capture", "capture_order", "increment", "raise_order", "refund", "refund_order", "reverse", "cancel_order",
        "release", "cancel_order");

    static {
        Fields known = OF_CLOCK.and(OF_ENTRY).and(Field.FLAGS);
        for (final Operation operation : Operation.values()) {
            if (!operation.isOfNodes()) {
                OPERATIONS.put(operation.text(), operation);
                known = known.and(Fields.of(operation));
            }
        }
        known.list().forEach(field -> FIELDS.put(field.text(), Field.ofSlot(field.slot())));
    }

    private MemberRules() {}

    /** Finds a member by its name; null = unknown. */
    static Field member(final String name) {
        return FIELDS.get(name);
    }

    /** Finds the operation and checks that the members fit it. */
    static Operation operation(final CommandMembers members) throws TextFault {
        final Operation operation = OPERATIONS.get(members.op());
        if (members.isLeg()) {
            requireLeg(members, operation);
        } else if (operation == null) {
            throw members.judged(Field.OP, "there is no operation " + CommandMembers.shown(members.op()));
        }
        require(members, Fields.of(operation), Field.OP.bit() | Field.FLAGS.bit(), operation.text());
        if (operation.layout() == Operation.Layout.NAME) {
            NameMembers.require(members, operation);
        }
        if (members.has(Field.RULE) || members.has(Field.FEES) || members.has(Field.WHOLE)) {
            requireFees(members, operation);
        }
        if (operation.layout() != Operation.Layout.ORDER) {
            deriveId(members, Fields.of(operation).has(Field.HOLD_ID) || Fields.of(operation).has(Field.ORIGINAL_ID));
        }
        return operation;
    }

    /** The time of a clock line. */
    static long clockNs(final CommandMembers members) throws TextFault {
        require(members, OF_CLOCK, 0, CommandMembers.CLOCK);
        return members.lo(Field.AT_NS);
    }

    /** Checks that the members fit a payment with legs. */
    static void requireEntry(final CommandMembers members) throws TextFault {
        require(members, OF_ENTRY, 0, CommandMembers.ENTRY);
        deriveId(members, false);
    }

    /**
     * A command with a reference and without an id gets the id that follows from the reference. A later attempt also gets that of
     * the attempt before, unless the ledger finds it.
     */
    private static void deriveId(final CommandMembers members, final boolean isFound) throws TextFault {
        final boolean isDerived = members.has(Field.REFERENCE) && !members.has(Field.ID);
        if (members.has(Field.ATTEMPT) && (!isDerived || members.lo(Field.ATTEMPT) == 0)) {
            throw members.judged(Field.ATTEMPT, isDerived ? "must be an integer from 1 to 4294967295"
                : members.has(Field.ID) ? "cannot be combined with an id; leave the id out, or use a new one" : "needs a reference");
        }
        if (isDerived) {
            final long attempt = Math.max(1, members.lo(Field.ATTEMPT));
            if (attempt > 1 && members.has(Field.PREVIOUS_ID)) {
                throw members.judged(Field.PREVIOUS_ID, "cannot be combined with an attempt; it follows from the reference");
            }
            derive(members, Field.ID, attempt);
            if (attempt > (isFound ? ReferenceIds.FOUND_ATTEMPTS : 1)) {
                derive(members, Field.PREVIOUS_ID, attempt - 1);
            }
        }
    }

    private static void derive(final CommandMembers members, final Field member, final long attempt) throws TextFault {
        final Id128 id = ReferenceIds.id(members.op(), members.text(Field.REFERENCE), (int) attempt);
        members.set(member, id.hi(), id.lo());
    }

    private static void requireFees(final CommandMembers members, final Operation operation) throws TextFault {
        if (members.has(Field.FEES) && (members.fees() == null) == (operation == Operation.SET_RULE)) {
            throw members.judged(Field.FEES, (operation == Operation.SET_RULE ? Field.FEES : Field.REFUNDED_FEES).type().rule());
        }
        final String rule = members.text(Field.RULE);
        final boolean mayBeKey = operation.layout() != Operation.Layout.RULE; // as the dump of a journal has it
        if (rule != null && !(mayBeKey ? isRuleOrKey(rule) : RuleNames.isValid(rule))) {
            throw members.judged(Field.RULE, RuleNames.RULE);
        }
        final Field part = members.has(Field.AMOUNT) ? Field.AMOUNT : rule != null ? Field.RULE
            : members.has(Field.FINAL) && members.lo(Field.FINAL) == 0 ? Field.FINAL : null;
        if (members.lo(Field.WHOLE) != 0 && part != null) {
            throw members.judged(Field.WHOLE, "cannot be combined with " + part.text() + "; it takes all of every hold, as it is");
        }
    }

    static boolean isRuleOrKey(final String rule) {
        return RuleNames.isValid(rule) || rule.matches("#[1-9a-f][0-9a-f]{0,15}");
    }

    private static void requireLeg(final CommandMembers members, final Operation operation) throws TextFault {
        if (operation == null || !Payment.isLeg(operation)) {
            throw members.judged(Field.OP, "a leg must be a transfer or a hold");
        }
        if (members.has(Field.ID)) {
            throw members.judged(Field.ID, "a leg must have none; the node derives it from the id of the entry");
        }
        if (members.has(Field.REFERENCE)) {
            throw members.judged(Field.REFERENCE, "a leg must have none; the reference of the entry is that of all legs");
        }
        if (members.has(Field.PREVIOUS_ID) || members.has(Field.DRY_RUN)) {
            throw members.judged(members.has(Field.PREVIOUS_ID) ? Field.PREVIOUS_ID : Field.DRY_RUN,
                "a leg must have none; that of the entry is that of all legs");
        }
    }

    private static void require(final CommandMembers members, final Fields fields, final long alsoAllowed, final String operation)
        throws TextFault {
        final long foreign = members.own() & ~(fields.allowed() | alsoAllowed);
        if (foreign != 0 && (members.has(Field.NUMBER) || members.has(Field.ORDER_NUMBER)) && FOR_ORDERS.containsKey(operation)) {
            throw members.judged(members.has(Field.NUMBER) ? Field.NUMBER : Field.ORDER_NUMBER,
                "is not a field of " + operation + "; for an order, use " + FOR_ORDERS.get(operation));
        }
        if (foreign != 0) {
            throw members.judged(Field.ofSlot(Long.numberOfTrailingZeros(foreign)), "is not a field of " + operation);
        }
        final long missing = fields.required() & ~members.own();
        if (missing != 0) {
            throw members.judged(Field.ofSlot(Long.numberOfTrailingZeros(missing)), "is missing; " + operation + " needs it");
        }
    }
}
