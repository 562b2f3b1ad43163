package io.suanpan.engine.check;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds commands that are well-formed, but that a node does not take from a client. Allocates only the text. */
public final class VersionCheck {
    private VersionCheck() {}

    /** Rule that the first such command breaks, with its index; null = there is none. */
    public static String refusal(final CommandBatch batch, final RulesVersion rules) {
        final UnsafeBuffer buffer = batch.buffer();
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            if (DayCuts.isBeyondLastDate(buffer, offset)) {
                return "command " + i + ": bookDate: must be 9999-12-31 or earlier, in days since 1970-01-01";
            }
            final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
            if (operation != null && !isKnown(rules, buffer, offset)) {
                return owner(buffer, i).text() + ": the operation or one of its fields needs newer rules than version " + rules.number()
                    + ", which the ledger follows. " + RulesVersion.ADVICE;
            }
        }
        return null;
    }

    /**
     * Returns true if a version of the rules knows the operation, flags and members of a well-formed frame. Older builds refuse what
     * they do not know, and all members of a cluster must decide alike. The caller decides about the operations of nodes.
     */
    public static boolean isKnown(final RulesVersion rules, final UnsafeBuffer buffer, final int offset) {
        return DayCuts.isAccepted(buffer, offset, rules) && (rules == RulesVersion.NEWEST || isOldEnough(rules, buffer, offset));
    }

    /** Operation of the frame at an index or, for a fee or a term of a call, that of its command. */
    private static Operation owner(final UnsafeBuffer buffer, final int index) {
        final int offset = index << CommandFrame.SHIFT;
        final boolean isPart = Extension.FEE_LINE.isAt(buffer, offset) || Extension.METADATA.isAt(buffer, offset)
            || Extension.PARTY.isAt(buffer, offset) || Extension.CHANNEL_NUMBER.isAt(buffer, offset);
        final int owner = isPart ? Math.max(0, index - ReferenceFrames.distance(buffer, offset)) : index;
        return Objects.requireNonNullElse(Operation.ofNumber(CommandFrame.operation(buffer, owner << CommandFrame.SHIFT)),
            Operation.REFERENCE);
    }

    private static boolean isOldEnough(final RulesVersion rules, final UnsafeBuffer buffer, final int offset) {
        final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
        if ((!operation.isOfNodes() && !rules.knows(operation))
            || (!rules.has(RuleChange.KEYS_AND_BOUNDS) && KeyFrames.areIn(buffer, offset))) {
            return false;
        }
        if ((!rules.has(RuleChange.ORDER_CALLS) && Extension.FEE_LINE.isAt(buffer, offset) && FeeLines.hasOptions(buffer, offset))
            || (Extension.BOUNDS.isAt(buffer, offset) && !Bounds.areKnown(rules, buffer, offset))
            || (!rules.has(RuleChange.CHANNEL_FACTS) && OrderCheck.needsFacts(operation, buffer, offset))
            || (!rules.has(RuleChange.FACTS_HAVE_ONE_MEANING) && OrderCheck.needsOneMeaning(operation, buffer, offset))
            || (!rules.has(RuleChange.CARTS) && OrderCheck.needsCarts(buffer, offset))
            || (!rules.has(RuleChange.CHANNEL_NUMBERS) && Extension.CHANNEL_NUMBER.isAt(buffer, offset))) {
            return false;
        }
        if (operation == Operation.OPEN_ACCOUNT && (CommandFrame.flags(buffer, offset) & AccountFlags.NEEDS_CONFIRMATION) != 0) {
            return rules.has(RuleChange.CONFIRMATIONS);
        }
        if ((operation == Operation.PAY_ORDER || operation == Operation.CAPTURE_ORDER) && Field.BY_CHANNEL.lo(buffer, offset) != 0) {
            return rules.has(RuleChange.CHANNEL_TAKES_MONEY);
        }
        if (operation == Operation.REFUND_ORDER && Field.INCLUDES_FEES.lo(buffer, offset) != 0) {
            return rules.has(RuleChange.REFUND_HAS_CHANNELS_AMOUNT);
        }
        if (operation == Operation.REFUND_ORDER && Field.PAYEES.lo(buffer, offset) != 0) {
            return rules.has(RuleChange.REFUND_IN_SHARES);
        }
        if (operation == Operation.CANCEL_ORDER && CommandFrame.amount(buffer, offset) != 0) {
            return rules.has(RuleChange.CARTS);
        }
        if ((operation == Operation.REFUND_ORDER && Field.BY_CHANNEL.lo(buffer, offset) != 0)
            || (operation == Operation.CANCEL_ORDER && Field.CANCEL_ATTEMPT.lo(buffer, offset) != 0)) {
            return rules.has(RuleChange.ALL_FACTS);
        }
        if (rules.has(RuleChange.LEGS_AND_FEES)) {
            return true;
        }
        return operation == Operation.REFERENCE ? Extension.REFERENCE.isAt(buffer, offset)
            : (CommandFrame.flags(buffer, offset) & (TransferFlags.WHOLE | TransferFlags.PROPORTIONAL | TransferFlags.DRY_RUN)) == 0
                && CommandFrame.ruleKey(buffer, offset) == 0;
    }
}
