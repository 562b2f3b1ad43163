package io.suanpan.node.cli.lists;

import io.suanpan.node.cli.Verb;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan holds}: lists open holds. */
@Command(name = "holds", description = "Lists the open holds of a running node, oldest first.",
    footer = {"", "Amounts are in minor units of the currency."})
public final class HoldsVerb extends Verb {
    private static final String FORMAT = "%-20s  %-20s  %14s  %14s  %12s  %5s  %s";

    @Option(names = "--account", paramLabel = "N", description = "Only holds that debit or credit this account.")
    private Long account;

    @Mixin
    private ListOptions list;

    @Override
    public Integer call() throws InterruptedException {
        return list.print(spec, "/v1/holds", account == null ? "" : "account_id=" + account,
            String.format(Locale.ROOT, FORMAT, "placed", "expires", "debit account", "credit account", "held", "code", "id"),
            HoldsVerb::line);
    }

    private static String line(final Map<String, String> hold) {
        final String timeout = hold.get("timeout_s");
        return String.format(Locale.ROOT, FORMAT, ListOptions.time(hold.get("timestamp"), "0"),
            timeout.equals("0") ? "never" : ListOptions.time(hold.get("timestamp"), timeout), hold.get("debit_account_id"),
            hold.get("credit_account_id"), hold.get("remaining"), hold.get("code"), hold.get("id"));
    }
}
