package io.suanpan.spring;

import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Request;
import io.suanpan.client.Rule;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.client.UnansweredException;
import io.suanpan.client.link.Dispatcher;
import java.time.Duration;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the ledger lets this application move money. A wrong setting stops the start; a ledger that is down does not. */
final class LedgerCheck {
    static final String NEEDS_SCOPE = "the bound needs-scope";

    private static final String NO_RULE = "the ledger lacks the rule of suanpan.rule";
    private static final String PROBE = "suanpan starter";
    private static final Logger LOG = LoggerFactory.getLogger(LedgerCheck.class);
    private static final Duration TRY = Duration.ofMillis(300);
    private static final String KEY = "Set suanpan.key to a key with the role transact (suanpan keys create NAME --role transact)";
    private static final String BOUNDS = "Set suanpan.key to a key restricted only to the --ledgers of your currencies. The starter "
        + "needs an account without an overdraft constraint for money from outside, so leave out --guarded-only";
    /** Parts of the client's texts that waiting does not end, each with its cure. */
    private static final String[][] CURES = {{"needs a key", KEY}, {"does not know this key", KEY}, {"key was revoked", KEY},
        {"; this needs transact", KEY}, {"the HTTP port?", PortCheck.TCP_PORT},

        {NEEDS_SCOPE, "Set suanpan.scope and suanpan.rule. Orders without a scope need a key without --needs-scope"},
        {"the bound needs-rule", "Set suanpan.rule to a rule without fees"},
        {"the bound rules", "Use a rule that the key has in --rules"},
        {NO_RULE, "Let an operator send set_rule"}, {Dispatcher.TOO_OLD, "Then start the application again"}, {"out_of_bounds", BOUNDS},
        {"certificate has expired", "Renew the client's certificate"}};

    private LedgerCheck() {}

    /** Throws if the settings are wrong, and warns of all other faults. */
    static void atStart(final SuanpanClient client, final SuanpanProperties properties) {
        atStart(client, properties, properties.getAddresses());
    }

    static void atStart(final SuanpanClient client, final SuanpanProperties properties, final List<String> addresses) {
        if (!properties.isCheckAtStart()) {
            return;
        }
        final long deadlineNs = System.nanoTime() + properties.getTimeout().toNanos();
        final Set<String> closed = new HashSet<>();
        for (String fault = fault(client.within(TRY)); fault != null; fault = fault(client.within(TRY))) {
            final Optional<String> cure = cure(fault);
            if (cure.isPresent()) {
                throw new IllegalStateException("the ledger refuses this application: " + fault + ". " + cure.get());
            }
            for (final String address : addresses) { // the application's own client may use none of them
                if (fault.contains(address + ": ") && !PortCheck.isOpen(address, properties)) {
                    closed.add(address);
                }
            }
            if (closed.containsAll(addresses) || client.stopReason() != null || System.nanoTime() - deadlineNs > 0) {
                LOG.warn("The ledger takes no payments now, so suanpan.addresses and suanpan.key are not checked: {}", fault);
                return;
            }
        }
        final String outside = boundsFault(client, Scope.of(properties));
        if (outside != null && cure(outside).isPresent()) {
            throw new IllegalStateException("the ledger refuses this application: " + outside + ". " + cure(outside).get());
        }
        final String facts = outside == null ? forbiddenFacts(client, Scope.of(properties)) : null;
        if (facts != null) {
            LOG.warn("suanpan.key cannot record all facts of a channel: {}", facts);
        }
        try {
            if (properties.getClusters().isEmpty()) {
                Clusters.requireAlone(client);
            }
            client.execute(Transfer.search(PROBE));
        } catch (final IllegalArgumentException | UnansweredException e) {
            LOG.warn("The node cannot search order numbers ({}). Give it a history: without one it forgets"
                + " old numbers, and pays them again", e.getMessage());
        }
    }

    /** Sends a payment without an id, which needs the role of a real one and changes nothing. Null = the ledger has judged it. */
    static String fault(final SuanpanClient client) {
        final Outcome outcome = client.execute(Command.transfer().id(new UUID(0, 0)));
        return outcome.reason() == null ? outcome.text() : null;
    }

    /** Tries by dry runs whether the key can open wallets, pay, refund and cancel. Null = it can. */
    static String boundsFault(final SuanpanClient client, final Scope scope) {
        final String fault = walletFault(client);
        if (fault != null) {
            return fault;
        }
        try {
            if (scope.rule != null && client.execute(Rule.read(scope.rule, 0)) == null) {
                return NO_RULE;
            }
            final Wallet any = new Wallet(PROBE, Wallet.USER, Currency.getInstance("CNY"));
            return refusal(client, scope.apply(scope.name == null ? OrderCommand.refund(PROBE, PROBE)
                : OrderCommand.pay(PROBE, any.accountId(), any.frozenAccountId(), 0)));
        } catch (final UnansweredException | OutcomeUnknownException e) {
            return e.getMessage();
        }
    }

    /** Names a fact of a channel that the key may not record; null = there is none. Many applications need no facts. */
    static String forbiddenFacts(final SuanpanClient client, final Scope scope) {
        return Stream.of(OrderCommand.dispute(PROBE, PROBE), OrderCommand.failRefund(PROBE, PROBE))
            .map(call -> refusal(client, scope.apply(call))).filter(text -> text != null && text.contains(Reason.OUT_OF_BOUNDS.text()))
            .reduce((one, other) -> one + ". " + other).orElse(null);
    }

    /** Null = the key may send a call. */
    private static String refusal(final SuanpanClient client, final OrderCommand call) {
        final Outcome dry = client.execute(call.dryRun());
        if (dry.reason() == Reason.OUT_OF_BOUNDS) {
            return call.toString().split(" ", -1)[0] + " is " + dry.text();
        }
        return dry.reason() == null ? dry.text() : null;
    }

    /** Null = the key can use numbers, and the outside account of any currency. */
    private static String walletFault(final SuanpanClient client) {
        final Stream<Request<Outcome>> openings = Stream.concat(Stream.of(Currency.getInstance("CNY"), Currency.getInstance("USD")),
            Currency.getAvailableCurrencies().stream().filter(currency -> currency.getDefaultFractionDigits() >= 0))
            .map(currency -> Command.openAccount(new Wallet("any", Wallet.USER, currency).outside().accountId())
                .ledger(currency.getNumericCode()).code(Wallet.OUTSIDE).dryRun());
        Outcome outcome = client.execute(Command.release(UUID.randomUUID()).id(UUID.randomUUID()).dryRun());
        if (outcome.reason() != null && outcome.reason() != Reason.OUT_OF_BOUNDS) {
            outcome = openings.map(client::execute).filter(opened -> opened.reason() != Reason.OUT_OF_BOUNDS).findFirst().orElse(null);
        }
        return outcome == null || outcome.reason() == Reason.OUT_OF_BOUNDS ? "each wallet is out_of_bounds"
            : outcome.reason() == null ? outcome.text() : null;
    }

    /** Cure for a text of the client; empty if waiting may help. */
    static Optional<String> cure(final String fault) {
        return Stream.of(CURES).filter(known -> fault.contains(known[0])).map(known -> known[1]).findFirst();
    }
}
