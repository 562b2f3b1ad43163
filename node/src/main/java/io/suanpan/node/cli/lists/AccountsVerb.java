package io.suanpan.node.cli.lists;

import io.suanpan.node.cli.Verb;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan accounts}: lists accounts of one code whose balance is not zero. */
@Command(name = "accounts",
    description = "Lists the accounts that have a given code and a non-zero balance. The account whose last posting is oldest "
        + "comes first.",
    footer = {"", "Amounts are in minor units of the currency."})
public final class AccountsVerb extends Verb {
    private static final String FORMAT = "%-20s  %14s  %6s  %14s  %14s  %14s  %15s";

    @Option(names = "--code", required = true, paramLabel = "N", description = "Code of the accounts in the chart of accounts.")
    private int code;

    @Option(names = "--ledger", paramLabel = "N", description = "Ledger of the accounts (default: all).")
    private Long ledger;

    @Mixin
    private ListOptions list;

    @Override
    public Integer call() throws InterruptedException {
        return list.print(spec, "/v1/accounts", "code=" + code + (ledger == null ? "" : "&ledger=" + ledger),
            String.format(Locale.ROOT, FORMAT, "last posting", "account", "ledger", "debits posted", "credits posted", "debits pending",
                "credits pending"),
            AccountsVerb::line);
    }

    private static String line(final Map<String, String> account) {
        final String movedAt = account.get("moved_at");
        return String.format(Locale.ROOT, FORMAT, movedAt == null ? "unknown" : ListOptions.time(movedAt, "0"), account.get("id"),
            account.get("ledger"),
            account.get("debits_posted"), account.get("credits_posted"), account.get("debits_pending"), account.get("credits_pending"));
    }
}
