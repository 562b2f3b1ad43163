package io.suanpan.iso8583;

import com.typesafe.config.Config;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Finds the account of a card or a merchant in a table, or else by patterns. Immutable. */
final class AccountLookup {
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,28}");

    private final int field;
    private final Map<String, Long> accounts = new HashMap<>();
    private final Set<Long> listedAccounts;
    private final List<Pattern> patterns = new ArrayList<>();

    AccountLookup(final Config config, final String name, final int field) {
        this.field = field;
        // The error names the line, because the key can be a card number.
        config.getObject(name + ".accounts").forEach((key, id) -> accounts.put(key, accountId(String.valueOf(id.unwrapped()))
            .orElseThrow(() -> new IllegalArgumentException(
                name + ".accounts: the account id in line " + id.origin().lineNumber() + " must be 1 to 2^63-1"))));
        listedAccounts = Set.copyOf(accounts.values());
        for (final String text : config.getStringList(name + ".patterns")) {
            patterns.add(pattern(text, name + ".patterns: must be a regular expression with one group, is " + text));
        }
        IsoSettings.require(!accounts.isEmpty() || !patterns.isEmpty(), name + ": needs accounts or patterns");
    }

    OptionalLong find(final CardMessage message) {
        final String value = message.text(field).strip();
        final Long listed = accounts.get(value);
        if (listed != null) {
            return OptionalLong.of(listed);
        }
        for (final Pattern pattern : patterns) {
            final Matcher match = pattern.matcher(value);
            if (match.matches()) {
                return accountId(match.group(1));
            }
        }
        return OptionalLong.empty();
    }

    /**
     * Whether a reversal names another account than that of its original. It need not name any. An unknown value is another
     * one, unless its entry may have been removed since the payment: a pattern takes the id from the value, and a table would
     * still have the account.
     */
    boolean namesOther(final CardMessage reversal, final long accountId) {
        if (!reversal.has(field)) {
            return false;
        }
        final OptionalLong named = find(reversal);
        if (named.isPresent()) {
            return named.getAsLong() != accountId;
        }
        return listedAccounts.contains(accountId) || (accounts.isEmpty() && !reversal.text(field).contains(Long.toString(accountId)));
    }

    private static Pattern pattern(final String text, final String rule) {
        try {
            final Pattern pattern = Pattern.compile(text);
            IsoSettings.require(pattern.matcher("").groupCount() == 1, rule);
            return pattern;
        } catch (final PatternSyntaxException e) {
            throw new IllegalArgumentException(rule, e);
        }
    }

    private static OptionalLong accountId(final String text) {
        final BigInteger id = text != null && DIGITS.matcher(text).matches() ? new BigInteger(text) : BigInteger.ZERO;
        return id.signum() > 0 && id.bitLength() < Long.SIZE ? OptionalLong.of(id.longValue()) : OptionalLong.empty();
    }
}
