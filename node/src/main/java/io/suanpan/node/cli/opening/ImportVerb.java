package io.suanpan.node.cli.opening;

import io.suanpan.client.ImportException;
import io.suanpan.client.ImportReport;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.WalletImport;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.opening.WalletFile;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.NodeAddresses;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code suanpan import}: moves opening balances from a file into a running node. */
@Command(name = "import", sortOptions = false,
    description = "Imports wallets and their opening balances from a CSV file: validates all rows, posts them, and verifies every balance.",
    footer = {"", "Columns: account_id, balance; optionally frozen, frozen_account_id, owner, name, code, flags, credit_limit, ledger, "
        + "currency, user_data_128, user_data_64, user_data_32.",
        "The command is idempotent. You can kill it at any moment and run it again: no wallet is booked twice.",
        "Exit codes: 0 done, 1 a failure or balances that differ at the end, 2 wrong usage or validation errors (nothing was booked)."})
public final class ImportVerb extends Verb {
    private static final long MOST_LEDGER = 0xFFFF_FFFFL;
    private static final int MOST_CODE = 0xFFFF;
    private static final int MOST_DECIMALS = 18;

    @Parameters(paramLabel = "FILE", description = "CSV file with a header row. It can be compressed with gzip or ZIP.")
    private Path file;

    @Option(names = "--ledger", paramLabel = "N", required = true, description = "Ledger of all wallets, such as 156 for CNY.")
    private long ledger;

    @Option(names = "--code", paramLabel = "N", required = true, description = "Code of the accounts, such as 2004, unless a row has one.")
    private int code;

    @Option(names = "--against", paramLabel = "ACCOUNT", required = true,
        description = "Offset account from which the opening balances are paid. If it does not exist, it is opened with code 1001.")
    private long against;

    @Option(names = "--node", paramLabel = "URL", split = ",", defaultValue = "http://127.0.0.1:8711",
        description = "The node, or the members of a cluster separated by commas (default: ${DEFAULT-VALUE}). HOST:PORT can also "
            + "be a TCP port.")
    private List<String> nodes;

    @Option(names = "--dry-run", description = "Only check, and show what would be booked.")
    private boolean isDry;

    @Option(names = "--total", paramLabel = "N",
        description = "Sum of all balances and frozen amounts in the old system, in minor units. Required, except with --dry-run.")
    private Long total;

    @Option(names = "--decimals", paramLabel = "N", description = "Amounts are in major units with N decimals: 99.40 instead of 9940.")
    private Integer decimals;

    @Mixin
    private OutputFormat.Choice output;

    @Option(names = "--keep-used", order = Verb.RARE,
        description = "Skip wallets that have a different opening balance, or have postings but no opening balance. Without this option "
            + "they are errors.")
    private boolean keepsUsed;

    @Option(names = "--amounts", order = Verb.RARE, paramLabel = "plain|point|comma", defaultValue = "plain",
        description = "Number format of amounts: 1653.75 (default), 1,653.75 or 1.653,75.")
    private AmountForm form;

    @Option(names = "--charset", order = Verb.RARE, paramLabel = "NAME", defaultValue = "UTF-8",
        description = "Charset of a file without a byte order mark, such as GBK (default: UTF-8).")
    private Charset charset;

    @Option(names = "--round-ids", order = Verb.RARE,
        description = "Accept long ids even if all of them end in zeros, as they do after a spreadsheet has rounded them.")
    private boolean hasRoundIds;

    @Option(names = "--wait", order = Verb.RARE, paramLabel = "SECONDS", defaultValue = "60",
        description = "How long to wait for each answer from the node (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Override
    public Integer call() throws IOException, InterruptedException {
        requireRange("--ledger", ledger, 1, MOST_LEDGER);
        requireRange("--code", code, 1, MOST_CODE);
        requireRange("--against", against, 1, Long.MAX_VALUE);
        requireRange("--wait", seconds, 1, Integer.MAX_VALUE);
        if (total == null && !isDry) {
            throw usage("--total: is missing, so a file that has lost its end would book wrong balances. Add the sum of all balances and "
                + "frozen amounts in minor units. Take it from the old system, not from the file");
        }
        if (decimals != null) {
            requireDecimals();
        }
        final ImportOutput messages = new ImportOutput(file.toString(), out(), err(), output.isJson(), isInteractive());
        final List<String> ignored;
        final ImportReport report;
        try (messages; SuanpanClient client = NodeAddresses.connect(nodes, seconds, err());
            WalletImport wallets = new WalletImport(client, (int) ledger, against, messages).keepUsed(keepsUsed)) {
            ignored = new WalletFile((int) ledger, code, charset, form, decimals, hasRoundIds).read(file, wallets, messages::onRead);
            if (total != null) {
                wallets.expectTotal(total);
            }
            report = isDry ? wallets.check() : wallets.run();
        } catch (final ImportException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
        messages.print(report, isDry, ignored);
        return report.faults() > 0 ? ExitCode.USAGE : report.differences() > 0 ? ExitCode.FAILED : ExitCode.OK;
    }

    private void requireRange(final String option, final long value, final long least, final long most) {
        if (value < least || value > most) {
            throw usage(option + ": must be " + least + " to " + most + ", is " + value);
        }
    }

    /** Yen with two decimals would be booked a hundred times. */
    private void requireDecimals() {
        requireRange("--decimals", decimals, 0, MOST_DECIMALS);
        final int known = Currencies.decimals(ledger).orElse(decimals);
        if (decimals != 0 && decimals != known) {
            throw usage("--decimals: the currency of ledger " + ledger + " has " + known + ", not " + decimals
                + ". Correct the option, or write the file in minor units");
        }
    }
}
