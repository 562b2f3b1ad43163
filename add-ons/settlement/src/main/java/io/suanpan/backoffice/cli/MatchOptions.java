package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.reconcile.KeyField;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.file.Currencies;
import io.suanpan.node.cli.DateText;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Currency;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Options of {@code reconcile} for the postings to compare and the number by which they match, for {@code @Mixin}. */
final class MatchOptions {
    private static final int MOST_CODE = 0xffff;

    @Option(names = "--book-date", required = true, paramLabel = "D",
        description = "Book date, as YYYY-MM-DD. Corrections need a closed date. Use none for the time before the first day-cut.")
    private String bookDate;

    @Option(names = "--account", required = true, paramLabel = "N",
        description = "Account of the payment channel: payments debit it, refunds credit it.")
    private long account;

    @Option(names = "--ledger", paramLabel = "N", defaultValue = "156",
        description = "Ledger of this account: the ISO 4217 number of the bill's currency (default: ${DEFAULT-VALUE}).")
    private int ledger;

    @Option(names = "--code", paramLabel = "N", arity = "1..*",
        description = "Transfer codes of payments through the channel (default: all transfers that debit the account).")
    private Set<Integer> codes = Set.of();

    @Option(names = "--correction-code", order = Verb.RARE, paramLabel = "N", defaultValue = "70",
        description = "Transfer code of corrections, which are not compared (default: ${DEFAULT-VALUE}).")
    private int correctionCode;

    @Option(names = "--chargeback-code", order = Verb.RARE, paramLabel = "N", arity = "1..*",
        description = "Transfer codes of chargebacks (default: 60 and 61).")
    private Set<Integer> chargebackCodes;

    @Option(names = "--key", order = Verb.RARE, paramLabel = "user_data_128|user_data_64|transfer_id", defaultValue = "USER_DATA_128",
        description = "Field of the postings that contains the number of the order or refund (default: user_data_128).")
    private KeyField key;

    @Option(names = "--number", order = Verb.RARE, paramLabel = "hash|uuid|decimal",
        description = "Format of this number (default: hash; with user_data_64: decimal).")
    private OrderNumber number;

    @Option(names = "--keys", order = Verb.RARE, paramLabel = "FILE",
        description = "Instead of --key: CSV file of the gateway with transfer_id,merchant_order_no.")
    private Path keys;

    @Option(names = "--by", order = Verb.RARE, paramLabel = "merchant|channel", defaultValue = "merchant",
        description = "Whether to match by the merchant's number or by the channel's number (default: ${DEFAULT-VALUE}).")
    private Party by;

    @Option(names = "--add-legs", order = Verb.RARE,
        description = "Add up postings with the same number, as legs of one payment, instead of reporting duplicates.")
    private boolean addLegs;

    /** Owner of the order number. */
    enum Party {
        /** The merchant's. */
        MERCHANT,
        /** The channel's. */
        CHANNEL
    }

    String bookDate() {
        return bookDate;
    }

    int epochDay() {
        return DateText.epochDay("--book-date", bookDate);
    }

    long account() {
        return account;
    }

    /** The letters of the ledger's currency. */
    String currency() {
        return Currencies.all(ledger).map(Currency::getCurrencyCode).findFirst()
            .orElseThrow(() -> VerbException.badInput("--ledger: " + ledger + " is not a currency of ISO 4217"));
    }

    ReconcileSettings settings(final Path work) {
        require(account > 0, "--account: must be the id of an account");
        require(correctionCode > 0 && correctionCode <= MOST_CODE, "--correction-code: must be 1 to " + MOST_CODE);
        require(!codes.contains(correctionCode), "--code: " + correctionCode + " is the code of corrections");
        require(key != KeyField.REGISTRY, "--key: use --keys FILE for a registry");
        require(keys == null || number == null, "--keys and --number cannot be combined");
        final int day = epochDay();
        return new ReconcileSettings(day == 0 ? null : LocalDate.ofEpochDay(day), account, ledger, codes, correctionCode,
            new ReconcileSettings.Keys(keys == null ? key : KeyField.REGISTRY, form(), by == Party.CHANNEL, addLegs, keys), work,
            ReconcileSettings.SORT_BYTES, chargebackCodes == null ? ReconcileSettings.USUAL_KINDS
                : chargebackCodes.stream().collect(Collectors.toMap(code -> code, code -> Kind.CHARGEBACK)));
    }

    private OrderNumber form() {
        if (number != null) {
            require(number != OrderNumber.HASH || key != KeyField.USER_DATA_64, "--number: user_data_64 has no room for a hash");
            return number;
        }
        return key == KeyField.USER_DATA_64 ? OrderNumber.DECIMAL : OrderNumber.HASH;
    }

    private static void require(final boolean condition, final String what) {
        if (!condition) {
            throw VerbException.badInput(what);
        }
    }
}
