package io.suanpan.node.cli.keys;

import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Options with the bounds of a new key, for {@code @Mixin}. */
final class BoundOptions {
    @Option(names = "--ledgers", paramLabel = "LIST", description = "Restrict the key to these ledgers, such as 156,840.")
    private List<String> ledgers = new ArrayList<>();

    @Option(names = "--accounts", paramLabel = "LIST",
        description = "Restrict the key to these accounts, such as 7,100-199. The role transact also needs --scopes.")
    private List<String> accounts = new ArrayList<>();

    @Option(names = "--account-codes", paramLabel = "LIST", description = "Restrict the key to accounts with these codes.")
    private List<String> accountCodes = new ArrayList<>();

    @Option(names = "--codes", paramLabel = "LIST",
        description = "Restrict the key to transfers with these codes. It cannot read statements.")
    private List<String> codes = new ArrayList<>();

    @Option(names = "--rules", paramLabel = "NAMES",
        description = "Restrict the key to these fee rules. Their fees may go to other accounts.")
    private List<String> rules = new ArrayList<>();

    @Option(names = "--scopes", paramLabel = "NAMES",
        description = "Restrict the key to the orders of these scopes. It cannot use or read transfers by id. Needs --accounts.")
    private List<String> scopes = new ArrayList<>();

    @Option(names = "--max-amount", paramLabel = "N", description = "Maximum amount of one posting, in minor units.")
    private String maxAmount;

    @Option(names = "--guarded-only",
        description = "The key can open and debit only accounts with the overdraft constraint debits_must_not_exceed_credits. It cannot "
            + "set credit limits or close accounts.")
    private boolean isGuardedOnly;

    @Option(names = "--needs-scope", description = "Refuse each call on an order that does not specify a scope.")
    private boolean needsScope;

    @Option(names = "--needs-rule", description = "Refuse each order that does not specify a fee rule.")
    private boolean needsRule;

    @Option(names = "--no-disputes", description = "The key cannot open or decide disputes.")
    private boolean hasNoDisputes;

    @Option(names = "--channel-facts",
        description = "Let a restricted key record what the channel reports: disputes, failures, reversals and by_channel. These can "
            + "overdraw an account.")
    private boolean hasChannelFacts;

    @Option(names = "--confirmations", description = "Let a restricted key send confirm and unconfirm, which decide what can be paid out.")
    private boolean hasConfirmations;

    /**
     * Reads the bounds.
     *
     * @throws IllegalArgumentException if one is wrong; names it and the rule
     */
    Bounds bounds() {
        Bounds bounds = Bounds.NONE;
        for (final Bound bound : Bound.values()) {
            for (final String value : values(bound)) {
                bounds = bounds.with(bound, value);
            }
        }
        return bounds;
    }

    private List<String> values(final Bound bound) {
        return switch (bound) {
            case LEDGERS -> split(ledgers);
            case ACCOUNTS -> split(accounts);
            case ACCOUNT_CODES -> split(accountCodes);
            case CODES -> split(codes);
            case RULES -> split(rules);
            case SCOPES -> split(scopes);
            case MAX_AMOUNT -> maxAmount == null ? List.of() : List.of(maxAmount);
            case GUARDED_ONLY -> flag(isGuardedOnly);
            case NEEDS_SCOPE -> flag(needsScope);
            case NEEDS_RULE -> flag(needsRule);
            case NO_DISPUTES -> flag(hasNoDisputes);
            case CHANNEL_FACTS -> flag(hasChannelFacts);
            case CONFIRMATIONS -> flag(hasConfirmations);
        };
    }

    private static List<String> flag(final boolean isOn) {
        return isOn ? List.of("") : List.of();
    }

    /** Keeps empty values, so that an unset variable of a shell is an error, not a key without bounds. */
    private static List<String> split(final List<String> lists) {
        return lists.stream().flatMap(list -> Stream.of(list.split(",", -1))).map(String::strip).toList();
    }
}
