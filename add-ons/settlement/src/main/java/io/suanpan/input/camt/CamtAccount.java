package io.suanpan.input.camt;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.XmlElement;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;

/** Account of a statement, and the reader of its amounts and dates. */
record CamtAccount(String id, String currency, int decimals) {
    private static final int DATE_CHARACTERS = 10;
    private static final int MOST_ID = 64;

    /** The currency is that of the closing balance, because the account need not name one. */
    static CamtAccount of(final XmlElement account, final XmlElement closing) {
        final XmlElement iban = account.child("Id/IBAN");
        final XmlElement id = iban == null ? account.required("Id/Othr/Id") : iban;
        final String currency = (closing.name().equals("Ccy") ? closing.text() : closing.attribute("Ccy")).toUpperCase(Locale.ROOT);
        if (id.text().length() > MOST_ID) {
            throw id.bad("must have at most " + MOST_ID + " characters");
        }
        if (AmountForm.decimalsOf(currency) < 0) {
            throw closing.bad("Ccy must be a currency of ISO 4217, not " + BadInputException.quote(currency));
        }
        return new CamtAccount(iban == null ? id.text() : id.text().replace(" ", ""), currency, AmountForm.decimalsOf(currency));
    }

    static boolean isTrue(final String flag) {
        return flag.equalsIgnoreCase("true") || flag.equals("1");
    }

    static boolean isCredit(final XmlElement indicator) {
        if (!indicator.text().equalsIgnoreCase("CRDT") && !indicator.text().equalsIgnoreCase("DBIT")) {
            throw indicator.bad("must be CRDT or DBIT");
        }
        return indicator.text().equalsIgnoreCase("CRDT");
    }

    /** Day of a date or time, as the bank has written it: in the bank's time zone. */
    static LocalDate date(final XmlElement element) {
        final XmlElement date = element.child("Dt");
        final XmlElement value = !element.text().isEmpty() ? element : date == null ? element.required("DtTm") : date;
        try {
            return LocalDate.parse(value.text().substring(0, Math.min(DATE_CHARACTERS, value.text().length())));
        } catch (final DateTimeException e) {
            throw value.bad("must begin with a date as YYYY-MM-DD");
        }
    }

    boolean owns(final XmlElement amount) {
        return amount != null && amount.attribute("Ccy").equalsIgnoreCase(currency);
    }

    /** Amount of a balance or entry, with its side as the sign. */
    long signed(final XmlElement parent) {
        return signed(parent.required("Amt"), isCredit(parent.required("CdtDbtInd")));
    }

    long signed(final XmlElement amount, final boolean credit) {
        if (!owns(amount)) {
            throw amount.bad("Ccy must be " + currency + ", as in the closing balance");
        }
        return credit ? amount.amount(decimals) : -amount.amount(decimals);
    }

    String text(final BigInteger minor) {
        return new BigDecimal(minor, decimals).toPlainString();
    }
}
