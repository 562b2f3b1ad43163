package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TrialBalanceRecord;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerSums;
import io.suanpan.input.file.BadInputException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Comparison of commands that were just applied again with their first outcomes.
 *
 * <p>The commands of one batch can move by some nanoseconds, so a hold can expire one command earlier or later. Other pending balances
 * are therefore only a <em>doubt</em>, until the account agrees again. After a missing command its version never does.
 */
final class FirstOutcomes {
    /** Members of an answer that a restore does not keep, or that are compared apart. */
    private static final Set<String> APART = Set.of("sequence", Saved.TIMESTAMP, "key", "debit_account", "credit_account");
    private static final Set<String> BALANCES = Set.of("debits_pending", "debits_posted", "credits_pending", "credits_posted", "version",
        "unconfirmed");
    private static final int MOST_DOUBTS = 10_000;
    /** Members that the answer to a retry has as the first answer had them. */
    private static final Set<String> LASTING = Set.of("amount", "reversed", Saved.LEGS, "debit_account_id", "credit_account_id",
        Saved.BOOK_DATE);

    /** Members of an order that do not depend on declines, which the files can lack. */
    private static final Set<String> OF_ORDER = Set.of("state", "reserved", "captured", "fee", "net", "refunded", "fee_refunded",
        "disputed", "charged_back", "rule_version", "step_amount");

    private final Ledger ledger;
    private final boolean comparesBalances;
    private final Unanswered unanswered;
    private final List<String> differences = new ArrayList<>();
    /** First doubt of each account, oldest first. */
    private final Map<Long, DifferenceException> doubts = new LinkedHashMap<>();
    /** Balances that the accounts of the current chain had after it. */
    private final Map<Long, JsonValue> accounts = new LinkedHashMap<>();

    FirstOutcomes(final Ledger ledger, final boolean comparesBalances, final Unanswered unanswered) {
        this.unanswered = unanswered;
        this.ledger = ledger;
        this.comparesBalances = comparesBalances;
    }

    /** Compares a chain, whose commands have some answers now. */
    void require(final List<Saved> chain, final List<JsonValue> answers) {
        accounts.clear();
        final Saved first = chain.get(0);
        if (first.source() == Saved.Source.EVENT) {
            compareEvents(chain, answers);
        } else {
            for (int i = 0; i < first.outcomes().size(); i++) {
                compareAnswer(first.outcomes().get(i), answers.get(i), first.source() == Saved.Source.REPEAT);
            }
        }
        if (differences.isEmpty() && (comparesBalances || first.source() == Saved.Source.EVENT)) {
            accounts.forEach((id, was) -> compareAccount(first, id, was));
        }
        if (!differences.isEmpty() || doubts.size() > MOST_DOUBTS) {
            requireNoDoubt();
            throw new DifferenceException(first, differences.get(0), unanswered.suspects(first));
        }
    }

    /** Returns true if the answers of a dry run have the results, figures and balances that were saved. */
    static boolean agree(final Saved saved, final List<JsonValue> answers) {
        return IntStream.range(0, saved.outcomes().size()).allMatch(i -> {
            final JsonValue was = saved.outcomes().get(i);
            final JsonValue now = answers.get(i);
            return (was.at(Saved.RESULT).equals(now.at(Saved.RESULT))
                || (saved.source() == Saved.Source.REPEAT && now.is(Saved.RESULT, ResultCode.OK.text())))
                && agree(was, now, Saved.isCall(now) ? OF_ORDER : Set.of("amount"))
                && Stream.of("debit_account", "credit_account").allMatch(side -> agree(was.at(side), now.at(side), BALANCES));
        });
    }

    private static boolean agree(final JsonValue was, final JsonValue now, final Set<String> names) {
        return names.stream().allMatch(name -> !was.has(name) || !now.has(name) || was.is(name, now.at(name).text()));
    }

    void requireNoDoubt() {
        if (!doubts.isEmpty()) {
            throw doubts.values().iterator().next();
        }
    }

    private void compareAnswer(final JsonValue was, final JsonValue now, final boolean isRepeat) {
        if (!isRepeat || !now.is(Saved.RESULT, ResultCode.OK.text())) {
            compare(Saved.RESULT, was.at(Saved.RESULT), now.at(Saved.RESULT).text());
        }
        if (Saved.isCall(now)) {
            compareMembers("", was, now, OF_ORDER::contains);
            return;
        }
        compareMembers("", was, now, LASTING::contains); // first, because they say most
        if (!isRepeat) {
            compareMembers("", was, now, name -> !APART.contains(name));
        }
        // The leg of a fee shows no balances, and outdates those that earlier commands of the chain have shown.
        Stream.concat((was.is("op", "entry") ? was : now).at(Saved.LEGS).items().stream(), Stream.of(was)).forEach(posting -> {
            Stream.of("debit_account_id", "credit_account_id").filter(posting::has).forEach(side -> accounts.remove(posting.number(side)));
            Stream.of("debit_account", "credit_account").filter(posting::has).map(posting::at)
                .forEach(account -> accounts.put(account.number("id"), account));
        });
    }

    /** A member that only one side has is a name, or was not saved. */
    private void compareMembers(final String path, final JsonValue was, final JsonValue now, final Predicate<String> counts) {
        compare(path, was, now.text());
        if (was.items().size() != now.items().size()) {
            differences.add(path + " had " + was.items().size() + " items, and would have " + now.items().size());
            return;
        }
        for (int i = 0; i < was.items().size(); i++) {
            compareMembers(path + '[' + i + ']', was.items().get(i), now.items().get(i), counts);
        }
        was.members().forEach((name, value) -> {
            if (counts.test(name) && now.members().containsKey(name)) {
                compareMembers(path.isEmpty() ? name : path + '.' + name, value, now.at(name), counts);
            }
        });
    }

    /** Returns true for the event of a repeat that the books have noted. It has a result if its step was undone. */
    static boolean isRepeat(final JsonValue event) {
        return event.is("type", "attempt_used") || event.is("type", "channel_number");
    }

    private void compareEvents(final List<Saved> chain, final List<JsonValue> answers) {
        final JsonValue last = chain.get(chain.size() - 1).outcomes().get(0);
        final String result = answers.stream().map(answer -> answer.at(Saved.RESULT).text())
            .filter(code -> !code.equals(ResultCode.LINKED_EVENT_FAILED.text())).findFirst().orElseThrow();
        final ResultCode done = isRepeat(last) ? ResultCode.EXISTS : ResultCode.OK;
        compare(Saved.RESULT, last.has(Saved.RESULT) ? last.at(Saved.RESULT).text() : done.text(), result);
        compare(Saved.BOOK_DATE, last.at(Saved.BOOK_DATE), ledger.bookDate() == 0 ? null : LocalDate.ofEpochDay(ledger.bookDate()));
        int at = 0;
        for (final Saved saved : chain) {
            final JsonValue event = saved.outcomes().get(0);
            final JsonValue answer = answers.get(at);
            if (Saved.isCall(event) && !isRepeat(event)) {
                Stream.of(event, event.at("order")).forEach(was -> compareMembers("", was, answer, OF_ORDER::contains));
            } else {
                compareMembers("", event, answer, name -> name.equals("amount") || name.equals("rule_version"));
            }
            if (event.is("type", "tombstone")) {
                compare("reversed", event.at("type"), answer.at("reversed").text());
            } else if (event.is("type", "rule_change")) {
                compare("rule_version", event.at("rule_version"), answer.at("version").text());
            }
            event.at(Saved.LEGS).items().stream().flatMap(leg -> Stream.of(leg.at("debit"), leg.at("credit")))
                .forEach(account -> accounts.put(account.number("account_id"), account));
            at += saved.commands().size();
        }
        if (last.has("totals")) {
            compareTotals(last.at("totals").items());
        }
    }

    private void compareAccount(final Saved saved, final long id, final JsonValue was) {
        final AccountWalk account = new AccountWalk(ledger);
        if (!account.find(id)) {
            differences.add("account " + id + " does not exist");
            return;
        }
        final Balances now = account.balances();
        final String owner = " of account " + id;
        compare("debits_posted" + owner, was.at("debits_posted"), now.debitsPosted());
        compare("credits_posted" + owner, was.at("credits_posted"), now.creditsPosted());
        if (was.has("unconfirmed")) {
            compare("unconfirmed" + owner, was.at("unconfirmed"), now.unconfirmed());
        }
        if (differences.isEmpty()) {
            compare("debits_pending" + owner, was.at("debits_pending"), now.debitsPending());
            compare("credits_pending" + owner, was.at("credits_pending"), now.creditsPending());
            compare("version" + owner, was.at("version"), now.version());
            if (differences.isEmpty()) {
                doubts.remove(id);
            } else {
                doubts.computeIfAbsent(id, same -> new DifferenceException(saved, differences.get(0), unanswered.suspects(saved)));
                differences.clear();
            }
        }
    }

    private void compareTotals(final List<JsonValue> was) {
        final List<TrialBalanceRecord> now = LedgerSums.ofGroupsOpenOn(ledger, ledger.bookDate() - 1);
        compare("the number of totals", Integer.toString(was.size()), now.size());
        for (int i = 0; i < Math.min(was.size(), now.size()); i++) {
            final TrialBalanceRecord row = now.get(i);
            compareSums(" of ledger " + Integer.toUnsignedString(row.ledger()) + ", code " + row.code(), was.get(i), row.debitsPending(),
                row.debitsPosted(), row.creditsPending(), row.creditsPosted());
        }
    }

    private void compareSums(final String owner, final JsonValue was, final Number... now) {
        int next = 0;
        for (final String name : List.of("debits_pending", "debits_posted", "credits_pending", "credits_posted")) {
            compare(name + owner, was.at(name), now[next++]);
        }
    }

    private void compare(final String what, final JsonValue was, final Object now) {
        compare(what, was.text(), now);
    }

    private void compare(final String what, final String was, final Object now) {
        if (!was.equals(String.valueOf(now))) {
            differences.add(what + " was " + BadInputException.quote(was) + ", and would be '" + now + "'");
        }
    }
}
