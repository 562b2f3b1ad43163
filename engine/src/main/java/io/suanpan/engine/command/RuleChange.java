package io.suanpan.engine.command;

import java.util.Set;

/**
 * All differences between the versions of the rules. Code that differs between two versions asks
 * {@link RulesVersion#has} for one of these constants, and never compares numbers.
 *
 * <p>A released version never changes: journals of its time must replay with the same results and digests.
 */
public enum RuleChange {
    /** A ledger with a history knows every record. Without this change it knows only the newest, whatever its history has. */
    HISTORY(2, null, Operation.RECALL, Operation.RECORD),
    /** Tables grow, payments have references, and the journal notes the acts of operators. */
    GROWTH_REFERENCES_AND_ACTS(2, null, Operation.GROW, Operation.REFERENCE, Operation.ACT),
    /** The record of a burnt id or a tombstone has the members of its command, and the reason of the decline. */
    BARE_RECORDS_HAVE_MEMBERS(2, null),
    /** A chain that partly exists fails at a command that exists with another amount, not always at the first known one. */
    CHAIN_FAILS_AT_OTHER_AMOUNT(2, null),
    /** A checkpoint must name one of the last two. Without this change it is compared only if it names the last one. */
    CHECKPOINT_MUST_BE_KNOWN(2, null),
    /** The digest covers the version, and the operation {@code upgrade} raises it. Builds without versions refuse the history. */
    VERSION_IN_STATE(3, null, Operation.UPGRADE),
    /** A history packs references into blocks, instead of writing two notes for each record. No result changes. */
    PACKED_REFERENCES(3, null),
    /** An {@code upgrade} with a mark gives a history to a ledger that began without one. */
    LATE_HISTORY(3, null),
    /** A ledger has an identity, and its snapshots have a timeline. Restored books are closed. */
    IDENTITY(3, null),
    /** Members write a cluster's snapshot while commands continue. So Aeron can list a snapshot that is not whole. */
    SNAPSHOT_IN_BACKGROUND(3, null),
    /** A cluster's log can have messages with packed commands. No result changes. */
    PACKED_MESSAGES(3, null),
    /** In a chain, the second use of an id answers {@code exists_with_different_flags} instead of {@code exists}. */
    UNDONE_DOES_NOT_EXIST(3, "a chain that uses an id twice answers exists for a payment that it has undone"),
    /**
     * A payment with legs is burnt, reversed and looked up as a whole. Fee rules, dry runs, and the flags {@code whole} and
     * {@code proportional} exist. A command that can make legs leaves room for their timestamps.
     */
    LEGS_AND_FEES(3,
        "reverse undoes only the first leg of a payment, and a payment that is declined at a later leg can be paid with other legs",
        Operation.PAY, Operation.SET_RULE, Operation.LOOKUP_RULE),
    /** The rule for attempts holds for all operations and across the forms of a payment, and a decline has only one next attempt. */
    ONE_ATTEMPT_SUCCEEDS(3, "another attempt, or another form of a payment, can move the money of one order number twice"),
    /** What a velocity limit leaves is at least 0, so it accepts an amount of 0. */
    VELOCITY_LEAVES_ZERO(3, "a velocity limit that was lowered below its use shows a negative available amount"),
    /** Commands, records and accounts have the key that has sent them, and the ledger keeps a key within its {@code Bounds}. */
    KEYS_AND_BOUNDS(3, null),
    /** Accounts, ledgers and codes have names, which the digest covers. */
    NAMES(3, null, Operation.SET_NAME, Operation.LOOKUP_NAME),
    /** The ledger keeps the {@code NightNote}s that acts carry, and the digest covers them. */
    NIGHTS(3, null),
    /** A day-cut has the bound of its node and the flag {@code far_ahead}, see {@link DayCuts}. */
    DAY_CUT_HAS_BOUND(3, "a day-cut to a mistyped year is accepted, and cannot be taken back"),
    /** No hold expires while the books are closed, or before the act that closes them. */
    CLOSED_BOOKS_KEEP_HOLDS(4, "holds expire while the books are closed after a restore, so a lost capture cannot be sent again"),
    /** Orders have calls of their own, keys have scopes, and fees can be on top, kept or covered. */
    ORDER_CALLS(4, null, Operation.PAY_ORDER, Operation.CAPTURE_ORDER, Operation.REFUND_ORDER, Operation.CANCEL_ORDER,
        Operation.DISPUTE_ORDER, Operation.CLOSE_DISPUTE, Operation.LOOKUP_ORDER),
    /** A history stores the later legs of a payment as differences from the first. No result changes. */
    PACKED_LEGS(4, null),
    /** Commands with ids heed the order of their reference. */
    NUMBERS_ARE_ORDERS(4, "reverse can answer ok while its order number stays paid or payable, and a captured number can be paid again"),
    /** A payment answers {@code exists} if a capture has made it under its id. */
    PAYMENT_REPEATS_CAPTURE(4, null),
    /** A payment and its declined leg have one next attempt together. Only a declined leg stands for its payment. */
    DECLINE_HAS_ONE_SUCCESSOR(4, "a declined payment can be followed twice, once by its own id and once by that of its leg"),
    /** A fee out of arriving money is no debit, a refund rounds fees up where a cent is lacking, and {@code set_rule} checks more. */
    FEES_BLOCK_NOTHING(4,
        "fees can decline a sale or a refund: by a merchant's freeze or limit, by rounding, or by a rule that cannot pay"),
    /**
     * Orders record failed refunds and authorizations, disputes beyond what is left, and changed outcomes. Steps name a party and have
     * metadata. An expired order has a next attempt, and a disputed one can be captured.
     */
    CHANNEL_FACTS(5, "a failed refund or a chargeback after a refund cannot be booked, an expired order cannot be paid, and a dispute "
        + "locks what an order still reserves", Operation.FAIL_ORDER, Operation.FAIL_REFUND, Operation.RAISE_ORDER),
    /** After each capture, an order has paid exactly the fees of all that is captured. */
    CAPTURES_PAY_SAME_FEE(5, "an order pays other fees in several captures than in one"),
    /** The ledger searches for the available amount of a call, names its next attempt, and shows no order whose figures it guesses. */
    TRUE_FIGURES(5, "the available amount of a declined order can be declined again, and a captured hold can read as a wrong order"),
    /** A confined key needs a right for the disputes of operators, and returns fees from unguarded accounts. Four bounds are new. */
    RIGHTS_FOR_FACTS(5, "a confined key can decide an operator's dispute, and a key with guarded-only cannot refund fees"),
    /** A call on an order can end a chain. A {@code refund} with the id of a posting of {@code refund_order} repeats that. */
    CALL_ENDS_CHAIN(6, null),
    /** A history has notes of all disputes, because no older build writes it. No result changes. */
    NOTED_DISPUTES(6, null),
    /** The repeat of an authorization, a raise or a capture says why it holds no longer. A raise ends with its attempt. */
    REPEATS_TELL_WHAT_HOLDS(6, "a renewal or a raise can answer exists, although it reserves nothing"),
    /** The fees that an order keeps follow from the sums that are captured and refunded. */
    FEES_FOLLOW_SUMS(6, "a refund between two captures leaves an order with wrong fees"),
    /** A channel can refund, fail a cancellation, and dispute fees on top. No freeze or guard stops an outcome. */
    ALL_FACTS(6, "a refund by the channel, a failed cancellation, a chargeback with a fee on top or a won dispute can be refused"),
    /**
     * A {@code refund} returns no fee for what a dispute or a refund without fees has taken. Later captures are disputed too. No command
     * with an id returns fees that several captures share.
     */
    REFUND_HEEDS_ORDER(6, "refund can return the fees of a disputed order, and nothing to its payer"),
    /** Only a key that may use {@code return_fee} gives back the fee of a dispute. */
    DISPUTE_FEE_NEEDS_RIGHT(6, "any confined key can take back the fee of a dispute"),
    /** A refund can name the share of each payee. */
    REFUND_IN_SHARES(6, null),
    /** A hold with a number keeps the book date of its expiry. */
    DATED_EXPIRY(6, "an expiry has no book date"),
    /** An order whose payment is forgotten, but not its refunds or disputes, belongs to commands with ids. */
    FORGOTTEN_SALE(6, "a won dispute or a failed refund of a forgotten payment can answer ok, and move nothing"),
    /** The history finds the fees of an order by the key of its payment. */
    ONE_KEY_FOR_FEES(7, null),
    /** A higher attempt of a call whose money has gone back is refused. */
    SUCCESS_HAS_MONEY(7, "the next attempt after a refund or a won dispute can answer exists, and move nothing"),
    /** Each further cancellation of an order needs the next attempt. */
    CANCELLATION_HAS_ATTEMPTS(7, "a late repeat of a cancellation can move money again"),
    /** The amount of a refund by the channel can include the fees on top. The event of each refund has those that it has returned. */
    REFUND_HAS_CHANNELS_AMOUNT(7, "with a fee on top, a refund by the channel is refused or books another amount than the channel's"),
    /** The fees of each payee follow from its own sums. A refund's note leads to its postings where later calls need them. */
    PAYEES_PAY_OWN_FEES(7, "the fees of an order with several payees depend on the order of its captures and refunds"),
    /** Our refunds count what a payer has got beyond its other parts. */
    REFUND_HEEDS_EXCESS(7, "after a chargeback of one part, a refund of another can give a payer more than it has paid"),
    /** The fees of an order follow what commands with ids have returned. */
    FEES_HEED_COMMANDS(7, "the next capture or refund of an order undoes what a refund or reversal by id has done with the fees"),
    /** Velocity limits keep the sequence of the first hold that they have counted. Older holds give nothing back. */
    LIMIT_KNOWS_ITS_HOLDS(7, "the end of a hold refills a velocity limit that has never counted it"),
    /** A command with an id can undo a whole capture among several, with the fees of a refund. A note leads to its order. */
    CAPTURE_CAN_BE_UNDONE(7, "reverse and refund refuse to undo the captures of an order with a fixed or capped fee"),
    /** A refund leaves out the fees that a closed account has paid or received, unless they are on top. */
    CLOSED_ACCOUNTS_KEEP_FEES(7, "a closed account that has received a fee stops all refunds of the order"),
    /** The payees of a dispute share its fee. */
    PAYEES_SHARE_DISPUTE_FEE(7, "the first payee of an order pays the whole fee of a dispute"),
    /** A payment and a capture can be facts of the channel. */
    CHANNEL_TAKES_MONEY(7, "a capture after the expiry or above the authorization, or a payment to a frozen account, cannot be booked"),
    /** A payment that a freeze of credits has declined keeps its fee rule, if it has one payer and one payee. */
    DECLINE_KEEPS_TERMS(7, null),
    /** A refund of an order leaves a note for each further posting that it takes from, which a command with its number finds. */
    REFUND_GUARDS_ITS_PARTS(7, "a refund by id can repeat a refund of an order with several captures or parts"),
    /** No closed account stops a fact of the channel. */
    FACTS_PASS_CLOSED_ACCOUNTS(7, "a chargeback or another fact of the channel cannot be booked if one of its accounts is closed"),
    /** An order notes a higher attempt that has answered {@code exists}, so that it is never evaluated as new. */
    REPEAT_USES_ITS_ATTEMPT(7, "a higher attempt that has answered exists can move money after a failure or an expiry"),
    /** A call that can be the late copy of one that older rules have answered with {@code exists} is refused. */
    OLD_STEP_HAS_NO_COPY(7, null),
    /** Our capture takes again what has gone back too much of a fee on top. A failure notes what it leaves overpaid. */
    FEE_ON_TOP_FOLLOWS_SUMS(7, "a fee on top depends on the order of captures and refunds");

    private final int since;
    private final String fault;
    @SuppressWarnings("ImmutableEnumChecker") // it is immutable, but has no annotation that says so
    private final Set<Operation> operations;

    RuleChange(final int since, final String fault, final Operation... added) {
        this.since = since;
        this.fault = fault;
        this.operations = Set.of(added);
    }

    /** Number of the first version that has this change. */
    public int since() {
        return since;
    }

    /** Fault of earlier versions that this change mends, for operators; null = it mends none. */
    public String fault() {
        return fault;
    }

    /** Operations that earlier versions refuse. */
    Set<Operation> operations() {
        return operations;
    }
}
