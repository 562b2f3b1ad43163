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
    HISTORY(2, Operation.RECALL, Operation.RECORD),
    /** Tables grow, payments have references, and the journal notes the acts of operators. */
    GROWTH_REFERENCES_AND_ACTS(2, Operation.GROW, Operation.REFERENCE, Operation.ACT),
    /** The record of a declined id or a tombstone has the fields of its command, and the reason of the decline. */
    BARE_RECORDS_HAVE_MEMBERS(2),
    /** A chain that partly exists fails at a command that exists with another amount, not always at the first known one. */
    CHAIN_FAILS_AT_OTHER_AMOUNT(2),
    /** A checkpoint must name one of the last two. Without this change it is compared only if it names the last one. */
    CHECKPOINT_MUST_BE_KNOWN(2),
    /** The digest covers the version, and the operation {@code upgrade} raises it. Builds without versions refuse the history. */
    VERSION_IN_STATE(3, Operation.UPGRADE),
    /** A history packs references into blocks, instead of writing two notes for each record. No result changes. */
    PACKED_REFERENCES(3),
    /** An {@code upgrade} with a mark gives a history to a ledger that began without one. */
    LATE_HISTORY(3),
    /** A ledger has an identity, and its snapshots have a timeline. Restored books are closed. */
    IDENTITY(3),
    /** Members write a cluster's snapshot while commands continue. So Aeron can list a snapshot that is not whole. */
    SNAPSHOT_IN_BACKGROUND(3),
    /** A cluster's log can have messages with packed commands. No result changes. */
    PACKED_MESSAGES(3),
    /** In a chain, the second use of an id answers {@code exists_with_different_flags} instead of {@code exists}. */
    UNDONE_DOES_NOT_EXIST(3),
    /**
     * A payment with legs is declined, reversed and looked up as a whole. Fee rules, dry runs, and the flags {@code whole} and
     * {@code proportional} exist. A command that can make legs leaves room for their timestamps.
     */
    LEGS_AND_FEES(3,
        Operation.PAY, Operation.SET_RULE, Operation.LOOKUP_RULE),
    /** The rule for attempts holds for all operations and across the forms of a payment, and a decline has only one next attempt. */
    ONE_ATTEMPT_SUCCEEDS(3),
    /** The rest of a velocity limit is at least 0, so it accepts an amount of 0. */
    VELOCITY_LEAVES_ZERO(3),
    /** Commands, records and accounts have the key that has sent them, and the ledger keeps a key within its {@code Bounds}. */
    KEYS_AND_BOUNDS(3),
    /** Accounts, ledgers and codes have names, which the digest covers. */
    NAMES(3, Operation.SET_NAME, Operation.LOOKUP_NAME),
    /** The ledger keeps the {@code NightNote}s that acts carry, and the digest covers them. */
    NIGHTS(3),
    /** A day-cut has the bound of its node and the flag {@code far_ahead}, see {@link DayCuts}. */
    DAY_CUT_HAS_BOUND(3),
    /** No hold expires while the books are closed, or before the act that closes them. */
    CLOSED_BOOKS_KEEP_HOLDS(4),
    /** Orders have calls of their own, keys have scopes, and fees can be on top, kept or covered. */
    ORDER_CALLS(4, Operation.PAY_ORDER, Operation.CAPTURE_ORDER, Operation.REFUND_ORDER, Operation.CANCEL_ORDER,
        Operation.DISPUTE_ORDER, Operation.CLOSE_DISPUTE, Operation.LOOKUP_ORDER),
    /** A history stores the later legs of a payment as differences from the first. No result changes. */
    PACKED_LEGS(4),
    /** Commands with ids heed the order of their reference. */
    NUMBERS_ARE_ORDERS(4),
    /** A payment answers {@code exists} if a capture has made it under its id. */
    PAYMENT_REPEATS_CAPTURE(4),
    /** A payment and its declined leg have one next attempt together. Only a declined leg stands for its payment. */
    DECLINE_HAS_ONE_SUCCESSOR(4),
    /** A fee out of arriving money is no debit, a refund rounds fees up where a cent is lacking, and {@code set_rule} checks more. */
    FEES_BLOCK_NOTHING(4),
    /**
     * Orders record failed refunds and authorizations, disputes beyond what is left, and changed outcomes. Steps name a party and have
     * metadata. An expired order has a next attempt, and a disputed one can be captured.
     */
    CHANNEL_FACTS(5, Operation.FAIL_ORDER, Operation.FAIL_REFUND, Operation.RAISE_ORDER),
    /** After each capture, an order has paid exactly the fees of all that is captured. */
    CAPTURES_PAY_SAME_FEE(5),
    /** The ledger searches for the available amount of a call, names its next attempt, and shows no order whose figures it guesses. */
    TRUE_FIGURES(5),
    /** A confined key needs a right for the disputes of operators, and returns fees from unguarded accounts. Four bounds are new. */
    RIGHTS_FOR_FACTS(5),
    /** A call on an order can end a chain. A {@code refund} with the id of a posting of {@code refund_order} repeats that. */
    CALL_ENDS_CHAIN(6),
    /** A history has notes of all disputes, because no older build writes it. No result changes. */
    NOTED_DISPUTES(6),
    /** The repeat of an authorization, a raise or a capture says why it holds no longer. A raise ends with its attempt. */
    REPEATS_TELL_WHAT_HOLDS(6),
    /** The fees that an order keeps follow from the sums that are captured and refunded. */
    FEES_FOLLOW_SUMS(6),
    /** A channel can refund, fail a cancellation, and dispute fees on top. No freeze or guard stops an outcome. */
    ALL_FACTS(6),
    /**
     * A {@code refund} returns no fee for what a dispute or a refund without fees has taken. Later captures are disputed too. No command
     * with an id returns fees that several captures share.
     */
    REFUND_HEEDS_ORDER(6),
    /** Only a key that may use {@code return_fee} gives back the fee of a dispute. */
    DISPUTE_FEE_NEEDS_RIGHT(6),
    /** A refund can name the share of each payee. */
    REFUND_IN_SHARES(6),
    /** A hold with a number keeps the book date of its expiry. */
    DATED_EXPIRY(6),
    /** An order whose payment is forgotten, but not its refunds or disputes, belongs to commands with ids. */
    FORGOTTEN_SALE(6),
    /** The history finds the fees of an order by the key of its payment. */
    ONE_KEY_FOR_FEES(7),
    /** A higher attempt of a call whose money has gone back is refused. */
    SUCCESS_HAS_MONEY(7),
    /** Each further cancellation of an order needs the next attempt. */
    CANCELLATION_HAS_ATTEMPTS(7),
    /** The amount of a refund by the channel can include the fees on top. The event of each refund has those that it has returned. */
    REFUND_HAS_CHANNELS_AMOUNT(7),
    /** The fees of each payee follow from its own sums. A refund's note leads to its postings where later calls need them. */
    PAYEES_PAY_OWN_FEES(7),
    /** Our refunds count what a payer has got beyond its other parts. */
    REFUND_HEEDS_EXCESS(7),
    /** The fees of an order follow what commands with ids have returned. */
    FEES_HEED_COMMANDS(7),
    /** Velocity limits keep the sequence of the first hold that they have counted. Older holds give nothing back. */
    LIMIT_KNOWS_ITS_HOLDS(7),
    /** A command with an id can undo a whole capture among several, with the fees of a refund. A note leads to its order. */
    CAPTURE_CAN_BE_UNDONE(7),
    /** A refund leaves out the fees that a closed account has paid or received, unless they are on top. */
    CLOSED_ACCOUNTS_KEEP_FEES(7),
    /** The payees of a dispute share its fee. */
    PAYEES_SHARE_DISPUTE_FEE(7),
    /** A payment and a capture can be facts of the channel. */
    CHANNEL_TAKES_MONEY(7),
    /** A payment that a freeze of credits has declined keeps its fee rule, if it has one payer and one payee. */
    DECLINE_KEEPS_TERMS(7),
    /** A refund of an order leaves a note for each further posting that it takes from, which a command with its number finds. */
    REFUND_GUARDS_ITS_PARTS(7),
    /** No closed account stops a fact of the channel. */
    FACTS_PASS_CLOSED_ACCOUNTS(7),
    /** An order notes a higher attempt that has answered {@code exists}, so that it is never evaluated as new. */
    REPEAT_USES_ITS_ATTEMPT(7),
    /** A call that can be the late copy of one that older rules have answered with {@code exists} is refused. */
    OLD_STEP_HAS_NO_COPY(7),
    /** Our capture takes again what has gone back too much of a fee on top. A failure notes what it leaves overpaid. */
    FEE_ON_TOP_FOLLOWS_SUMS(7),
    /** A cluster's log can have messages of reads, which only the leader answers. They take no sequence. */
    READS_TAKE_NO_SEQUENCE(8),
    /** Books without a date take no velocity limit, because its use would never start again. */
    LIMIT_NEEDS_DATE(8),
    /** A day-cut from a direct client of a cluster has the default bound of nodes, not one of a year. */
    CLUSTER_BOUNDS_DAY_CUT(8),
    /** A first day-cut that a person can have typed has its bound in the past too. */
    FIRST_CUT_IS_RECENT(8),
    /** A key that names accounts but no scopes cannot tell the ids and order numbers of others from free ones. */
    NUMBERS_NEED_SCOPES(8),
    /** A key that names accounts and scopes opens no account that can be overdrawn. */
    SHOPS_OPEN_GUARDED(8),
    /** A dispute and its outcome can overdraw an account, so a restricted key needs the right for facts. */
    DISPUTES_NEED_RIGHT(8),
    /** Only the attempt that was made answers {@code exists}. The next one is refused until its end is recorded. */
    ATTEMPT_FOLLOWS_END(8),
    /** A cancellation is no attempt of the refund that has the order's number. */
    CANCELLATION_FAILS_BY_ITSELF(8, Operation.FAIL_CANCELLATION),
    /** Only calls change an order, and only commands with ids change what they have paid. */
    ORDERS_STAND_APART(8),
    /** A fact says whose money it moves, and whether its amount has the surcharge. A payment can include the surcharge too. */
    FACTS_HAVE_ONE_MEANING(8),
    /** The authorization fixes the fees on top. Steps take and return them in proportion to the parts of their payer. */
    SURCHARGE_IS_FIXED(8),
    /** A channel can fail a capture, and reverse a sale. The fees follow what is left. */
    SALE_CAN_SHRINK(8, Operation.FAIL_CAPTURE, Operation.REVERSE_ORDER),
    /** The channel can take a payment after our cancellation. */
    PAYMENT_AFTER_CANCELLATION(8),
    /** No new order has a UUID with capitals as its scope. */
    LOWERCASE_UUID_SCOPES(8),
    /** A history has one list of the disputes of all accounts, because no older build writes it. No result changes. */
    NOTED_DISPUTES_OF_ALL(8),
    /** An account can need confirmation, and then has an unconfirmed balance. A restricted key needs a right to change that. */
    CONFIRMATIONS(8, Operation.CONFIRM, Operation.UNCONFIRM),
    /** A cart has up to 50 payees, with their own rules and figures. No payee pays the fee of a dispute for the others. */
    CARTS(8, Operation.RELEASE_ORDER),
    /** Payments and steps can have a number of their channel, and each such number is booked once. */
    CHANNEL_NUMBERS(8, Operation.FIND_ORDER),
    /** A column of the history's rows can store its usual value once. No result changes. */
    SPARSE_COLUMNS(8),
    /** A call recalls the postings of a refund by its whole number, so refunds with a common beginning do not use up its legs. */
    REFUND_RECALLED_BY_WHOLE_NUMBER(8);

    private final int since;
    @SuppressWarnings("ImmutableEnumChecker") // it is immutable, but has no annotation that says so
    private final Set<Operation> operations;

    RuleChange(final int since, final Operation... added) {
        this.since = since;
        this.operations = Set.of(added);
    }

    /** Number of the first version that has this change. */
    public int since() {
        return since;
    }

    /** Operations that earlier versions refuse. */
    Set<Operation> operations() {
        return operations;
    }
}
