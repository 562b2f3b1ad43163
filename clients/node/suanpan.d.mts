/** Integer of a request. A number is refused if it could have lost a digit; use a BigInt above 2^53. */
export type Integer = number | bigint;
/** Id of a command: a number, its decimal digits, or a UUID. */
export type Id = Integer | string;

export type AccountFlag = "debits_must_not_exceed_credits" | "credits_must_not_exceed_debits" | "closed" | "debit_frozen" | "credit_frozen";
export type TransferFlag = "balancing_debit" | "balancing_credit" | "closing_debit" | "closing_credit";

export interface Change {
    /** true = only ask what would happen. Nothing changes, whatever the outcome says, and the id stays free. */
    dry_run?: boolean;
}

/** Numbers for your own use. */
export interface UserData {
    user_data_128?: Id;
    user_data_64?: Integer;
    user_data_32?: number;
}

/** Members of every command that moves money. docs/reference/commands.md describes all members. */
export interface Command extends Change, UserData {
    /** Your number of the order or refund. The id follows from it, so the same order is paid once. */
    reference?: string;
    /** 2 for the second attempt, after the first was declined, and so on. */
    attempt?: number;
    /** Id of your own, instead of a reference. Without both, the client makes one. */
    id?: Id;
    /** With ids of your own: the attempt before. No money moves unless it was declined for good. */
    previous_id?: Id;
}

export interface Movement {
    debit_account_id: Integer;
    credit_account_id: Integer;
    /** In the smallest unit of the currency. */
    amount: Integer;
}

export interface Transfer extends Command, Movement {
    ledger: number;
    code: number;
    flags?: (TransferFlag | string & {})[];
}

/** Transfer out of which a rule takes its fees. */
export interface ByRule extends Transfer {
    rule: string;
}

export interface Hold extends Transfer {
    /** Seconds after which the hold expires. Left out = never. */
    timeout_s?: number;
    overcapture_bps?: number;
}

export interface Leg extends Movement, UserData {
    op?: "transfer" | "hold";
    ledger?: number;
    code?: number;
    flags?: string[];
    timeout_s?: number;
    overcapture_bps?: number;
}

/** Payment of several legs. Ledger and code apply to the legs that have none. */
export interface Payment extends Command {
    legs: Leg[];
    ledger?: number;
    code?: number;
}

export interface Completion extends Command {
    hold_id: Id;
    /** Left out = everything that remains. */
    amount?: Integer;
    /** This member and the next three must be those of the hold, if you give them. */
    debit_account_id?: Integer;
    credit_account_id?: Integer;
    ledger?: number;
    code?: number;
}

export interface Release extends Completion {
    /** true = all holds of the payment whose id is the hold_id. */
    whole?: boolean;
}

export interface Capture extends Release {
    /** Takes the fees of this rule. */
    rule?: string;
    /** false = the rest stays reserved. */
    final?: boolean;
}

export interface Increment extends Completion {
    amount: Integer;
}

export interface Reversal extends Command {
    original_id: Id;
}

export interface Refund extends Reversal {
    /** Left out = everything that can still be refunded. */
    amount?: Integer;
    /** proportional = the same share of each fee goes back too. */
    fees?: "proportional" | "none";
}

export interface Opening extends Change, UserData {
    id: Integer;
    ledger: number;
    code: number;
    credit_limit?: Integer;
    flags?: AccountFlag[];
}

export interface Lookup {
    id: Id;
}

export interface OfAccount {
    account_id: Integer;
}

export interface Limit extends OfAccount, Change {
    credit_limit: Integer;
}

export interface Freeze extends OfAccount, Change {
    side: "debit" | "credit" | "both";
}

export interface Velocity extends OfAccount, Change {
    max_debit_amount?: Integer;
    max_debit_count?: number;
}

export interface Page extends OfAccount {
    from?: Integer;
    to?: Integer;
    limit?: number;
    reversed?: boolean;
    debits?: boolean;
    credits?: boolean;
    next?: string;
}

export interface OfDate {
    /** YYYY-MM-DD */
    book_date: string;
}

export interface Closing extends OfAccount, OfDate {
}

export interface DayCut extends OfDate, Change {
    flags?: "far_ahead"[];
}

export interface Terms {
    fixed?: Integer;
    /** Millionths of the amount: 6000 is 0.6 %. */
    rate_ppm?: number;
    min?: Integer;
    max?: Integer;
}

/** One leg of each payment by a rule. */
export interface Fee extends Terms {
    credit_account_id: Integer;
    code: number;
    rounding?: "half_up" | "half_even" | "down" | "up";
    /** Number of an earlier fee, from 1: this fee is a share of it. */
    of?: number;
    bands?: (Terms & {from: Integer})[];
}

export interface Rule extends Change {
    rule: string;
    fees: Fee[];
}

export interface RuleVersion {
    rule: string;
    version?: Integer;
}

/** Exactly one of these members. */
export interface Subject {
    account_id?: Integer;
    ledger?: number;
    account_code?: number;
    transfer_code?: number;
}

export interface Naming extends Subject, Change {
    name?: string;
    owner?: string;
}

export interface Outcome {
    /**
     * Handle all four:
     * - `succeeded`: the money has moved, now or in an earlier attempt. It moved once.
     * - `declined`: the ledger has declined. No money has moved.
     * - `not_applied`: this call did not reach the ledger in time. Send it again. Give up only if no earlier call was unknown.
     * - `unknown`: nobody can know yet whether the money has moved. Do not treat it as failed, and do not pay in another way.
     *   Keep the payment open, and send the same request with the same reference or id until the outcome is another.
     */
    readonly status: "succeeded" | "declined" | "not_applied" | "unknown";
    /** Result code of the ledger, such as exceeds_credits. null = the ledger has not answered. */
    readonly reason: string | null;
    /** Explanation for people and logs. */
    readonly text: string;
    /** Id of the command, also if the client has made it. Empty = not known, because a reference was sent instead. */
    readonly id: string;
    /** Answer of the ledger with all figures, as in docs/reference/commands.md. Amounts are BigInts. */
    readonly answer?: {readonly [member: string]: any};
}

export interface Balances {
    debits_pending: bigint;
    debits_posted: bigint;
    credits_pending: bigint;
    credits_posted: bigint;
}

export interface Account extends Balances {
    id: number | string;
    ledger: number;
    code: number;
    flags: string[];
    credit_limit: bigint;
    /** What the account can still spend. Missing = nothing limits it. */
    available?: bigint;
}

/** Transaction in a statement, with the balances after it. */
export interface Row extends Balances {
    id: string;
    kind: "transfer" | "hold" | "capture" | "increment" | "release" | "refund" | "reverse";
    reference?: string;
    debit_account_id: number | string;
    credit_account_id: number | string;
    amount: bigint;
    ledger: number;
    code: number;
    hold_id?: string;
    original_id?: string;
    status?: "held" | "captured" | "released" | "expired";
    sequence: bigint;
    /** Nanoseconds since 1970. */
    timestamp: bigint;
}

/**
 * Client of a node or cluster. Create one and share it. It needs no closing.
 *
 * It sends each command with the same id to one node after the other, until it has an answer or the deadline passes. No
 * payment is made twice by this. A malformed command throws a TypeError, which names the member and the rule; nothing was
 * applied.
 *
 * It remembers the ledger's identity and its newest answer. It stops if a node has other books, or has lost that answer.
 */
export class Client {
    /**
     * @param addresses such as http://127.0.0.1:8711; of a cluster, those of all members
     * @param options.key key for the nodes, if they ask for one
     * @param options.deadlineMs longest time of a call, 10 s if left out. A long one makes unknown outcomes rarer, and costs
     *     nothing while a node answers
     * @param options.seen the property of an earlier client. The books must have that state
     */
    constructor(addresses: string | string[], options?: {key?: string; deadlineMs?: number; seen?: string});

    /** Identity of the ledger and the newest answer, as a short text. Store it for the client of your next start. */
    get seen(): string;

    /**
     * Why the client has stopped for good: the books are foreign, or have gone back. All calls then end at once with this text:
     * commands as unknown, and reads with an Error. null = it has not stopped.
     */
    get stopReason(): string | null;

    /** Moves an amount from the debit account to the credit account. */
    transfer(members: Transfer): Promise<Outcome>;

    /** Makes a payment whose legs are all done, or none. Give the legs, or a transfer with the rule that adds its fees. */
    pay(members: Payment | ByRule): Promise<Outcome>;

    /** Reserves an amount, to capture or release it later. */
    hold(members: Hold): Promise<Outcome>;

    /** Takes what a hold reserves; with an amount, a part of it. */
    capture(members: Capture): Promise<Outcome>;

    /** Ends a hold without taking anything. */
    release(members: Release): Promise<Outcome>;

    /** Returns the money of a payment; with an amount, a part of it. */
    refund(members: Refund): Promise<Outcome>;

    /** Raises an open hold by an amount. */
    increment(members: Increment): Promise<Outcome>;

    /** Undoes a payment with all its legs, or a hold, also one that has not arrived yet. */
    reverse(members: Reversal): Promise<Outcome>;

    /** Opens an account. */
    openAccount(members: Opening): Promise<Outcome>;

    /** Sets the amount that an account may spend beyond what it has received. */
    setLimit(members: Limit): Promise<Outcome>;

    /** Stops new debits of an account, new credits, or both. */
    freeze(members: Freeze): Promise<Outcome>;

    /** Ends a freeze. */
    unfreeze(members: Freeze): Promise<Outcome>;

    /** Limits the sum and the number of an account's debits in one book date. */
    setVelocity(members: Velocity): Promise<Outcome>;

    /** Moves the book date forward. */
    dayCut(members: DayCut): Promise<Outcome>;

    /** Sets the next version of a fee rule. */
    setRule(members: Rule): Promise<Outcome>;

    /** Reads a fee rule; without a version, the newest. */
    lookupRule(members: RuleVersion): Promise<Outcome>;

    /** Sets the name of an account, a ledger or a code, or the owner of an account. */
    setName(members: Naming): Promise<Outcome>;

    /** Reads the name of an account, a ledger or a code, and the owner of an account. */
    lookupName(members: Subject): Promise<Outcome>;

    /** Reads an account. The outcome's answer has it. */
    lookupAccount(members: Lookup): Promise<Outcome>;

    /** Reads the record of an id. The outcome's answer has it. */
    lookupTransfer(members: Lookup): Promise<Outcome>;

    /** Reads one page of an account's transfers. */
    accountTransfers(members: Page): Promise<Outcome>;

    /** Reads one page of an account's balances after each transfer. */
    accountBalances(members: Page): Promise<Outcome>;

    /** Reads an account's balances at the close of a book date. */
    balancesAt(members: Closing): Promise<Outcome>;

    /** Reads the sums of all accounts, by ledger and code. */
    trialBalance(members?: Partial<OfDate>): Promise<Outcome>;

    /**
     * Reads an account, with every payment that was answered before. Throws an Error if no node answers.
     *
     * @returns null if there is no such account
     */
    account(accountId: Integer): Promise<Account | null>;

    /**
     * Reads all transactions of an account, with every payment that this client has made before. Throws a TypeError if there is
     * no such account, and an Error if no node answers.
     */
    statement(accountId: Integer, options?: {newestFirst?: boolean}): AsyncGenerator<Row, void, void>;

    /** Finds all records with a reference, oldest first, also declined ones. The node needs a history. */
    search(reference: string): Promise<{readonly [member: string]: any}[]>;

    /** Sends any command of docs/reference/commands.md. */
    execute(op: string, members: {[member: string]: unknown}): Promise<Outcome>;
}
