package io.suanpan.input.camt;

import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.InputLimits;
import io.suanpan.input.file.XmlElement;
import io.suanpan.input.file.XmlFile;
import java.io.IOException;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reader of ISO 20022 {@code camt.053}, the bank's statement to its customer, and of {@code camt.054}, its
 * notification without balances, in all versions from 02. Verifies that the
 * opening balance and the booked entries give the closing balance, and all counts and sums that the file states.
 */
public final class CamtFile {
    /** Codes of BAI2, which banks in North America write as their own. */
    static final Map<String, String> USUAL_BALANCES = Map.of("010", "OPBD", "015", "CLBD");

    private final XmlFile xml;
    private final Map<String, String> ownCodes;
    private final Consumer<BankEntry> listener;
    private final Map<String, XmlElement> balances = new HashMap<>();
    /** Balances with the bank's own codes, which count where a standard one is missing. */
    private final Map<String, XmlElement> ownBalances = new HashMap<>();
    /** Count and sum of all entries, and of the booked ones. */
    private final Tally all = new Tally();
    private final Tally booked = new Tally();
    private String id = "";
    private XmlElement account;
    private XmlElement summary;
    private CamtAccount money;
    private LocalDate newest;

    private CamtFile(final XmlFile xml, final Map<String, String> ownCodes, final Consumer<BankEntry> listener) {
        this.ownCodes = ownCodes;
        this.xml = xml;
        this.listener = listener.andThen(entry -> newest = entry.date() == null ? newest : entry.date());
    }

    /** Reads a file that was opened with {@link InputFile#openXml}. The bank's own codes of balances stand for OPBD or CLBD. */
    static List<BankStatement> read(final InputFile text, final Map<String, String> ownCodes, final Consumer<BankEntry> entries)
        throws IOException {
        final XmlFile xml = XmlFile.open(text, "camt.053", "camt.054");
        final List<BankStatement> statements = new ArrayList<>();
        while (xml.nextChild()) {
            while (xml.nextChild()) {
                switch (xml.name()) {
                    case "GrpHdr" -> requireOnePage(xml.element().child("MsgPgntn"));
                    case "Stmt" -> statements.add(new CamtFile(xml, ownCodes, entries).statement());
                    case "Ntfctn" -> statements.add(new CamtFile(xml, ownCodes, entries).notification());
                    default -> xml.skip();
                }
                if (statements.size() > InputLimits.XML_NAMES) {
                    throw xml.bad("is beyond the limit of " + InputLimits.XML_NAMES + " statements; ask the bank for smaller files");
                }
            }
        }
        if (statements.isEmpty()) {
            throw new BadInputException(text.name() + ": has no statement (Stmt); ask the bank for camt.053");
        }
        return statements;
    }

    private static void requireOnePage(final XmlElement pages) {
        if (pages != null && (pages.required("PgNb").count() > 1 || !CamtAccount.isTrue(pages.text("LastPgInd")))) {
            throw pages.bad("this is one page of a longer statement; ask the bank for the statement in one file");
        }
    }

    /** Only its entries must name the currency. */
    private BankStatement notification() {
        final long line = xml.line();
        readParts(this::money);
        if (money == null) {
            if (account == null || account.child("Ccy") == null) {
                throw xml.bad("the notification has neither an entry (Ntry) nor the currency of its account");
            }
            money(account.child("Ccy"));
        }
        requireSummary();
        return new BankStatement(id, money.id(), money.currency(), newest, 0, 0, line, false);
    }

    private BankStatement statement() {
        final long line = xml.line();
        readParts(_ -> money());
        final XmlElement last = closing();
        final XmlElement first = balances.getOrDefault("OPBD", balances.getOrDefault("PRCD", ownBalances.get("OPBD")));
        if (first == null) {
            throw xml.bad("the statement has no opening balance (OPBD or PRCD); ask the bank to include it");
        }
        final long opening = money().signed(first);
        final long closing = money().signed(last);
        final BigInteger expected = booked.net().add(BigInteger.valueOf(opening));
        if (!expected.equals(BigInteger.valueOf(closing))) {
            throw last.required("Amt").bad("the opening balance and the booked entries add up to " + money.text(expected)
                + ", so the statement is incomplete or was changed. Download it again");
        }
        requireSummary();
        return new BankStatement(id, money.id(), money.currency(), CamtAccount.date(last.required("Dt")), opening, closing, line, true);
    }

    private void readParts(final Function<XmlElement, CamtAccount> accountOf) {
        while (xml.nextChild()) {
            switch (xml.name()) {
                case "Id" -> id = xml.element().text();
                case "StmtPgntn", "NtfctnPgntn" -> requireOnePage(xml.element());
                case "Acct" -> account = xml.element();
                case "Bal" -> onBalance(xml.element());
                case "TxsSummry" -> summary = xml.element();
                case "Ntry" -> onEntry(new CamtEntry(xml, accountOf, listener).read());
                default -> xml.skip();
            }
        }
    }

    /** Banks differ in whether the summary counts pending entries. */
    private void requireSummary() {
        if (summary != null && booked.fault(summary, money) != null && all.fault(summary, money) != null) {
            final boolean countsBooked = summary.text("TtlNtries/NbOfNtries").equals(Long.toString(booked.credits + booked.debits));
            throw (countsBooked ? booked : all).fault(summary, money);
        }
    }

    private void onBalance(final XmlElement balance) {
        final String code = balance.text("Tp/CdOrPrtry/Cd").toUpperCase(Locale.ROOT);
        final String meaning = Cells.find(code.isEmpty() ? balance.text("Tp/CdOrPrtry/Prtry") : code, ownCodes);
        if (meaning != null) {
            ownBalances.put(meaning, balance);
        }
        if (List.of("OPBD", "PRCD", "CLBD").contains(code) && balances.put(code, balance) != null) {
            throw balance.bad("the statement has two balances " + code + "; ask the bank for one statement for each account and currency");
        }
    }

    private XmlElement closing() {
        if (!balances.containsKey("CLBD") && !ownBalances.containsKey("CLBD")) {
            throw xml.bad("the statement has no closing booked balance (CLBD); ask the bank for the statement of the whole day,"
                + " or name its code in balances in a map");
        }
        return balances.getOrDefault("CLBD", ownBalances.get("CLBD"));
    }

    private CamtAccount money() {
        return money != null ? money : money(closing().required("Amt"));
    }

    private CamtAccount money(final XmlElement amount) {
        if (money == null) {
            if (account == null) {
                throw xml.bad("the statement has no account (Acct) before its entries");
            }
            money = CamtAccount.of(account, amount);
        }
        return money;
    }

    private void onEntry(final CamtEntry entry) {
        all.add(entry);
        if (entry.isBooked()) {
            booked.add(entry);
        }
    }

    /** Counts and sums of entries. */
    private static final class Tally {
        private long credits;
        private long debits;
        private BigInteger credited = BigInteger.ZERO;
        private BigInteger debited = BigInteger.ZERO;

        void add(final CamtEntry entry) {
            if (entry.isCredit()) {
                credits++;
                credited = credited.add(BigInteger.valueOf(entry.amount()));
            } else {
                debits++;
                debited = debited.subtract(BigInteger.valueOf(entry.amount()));
            }
        }

        BigInteger net() {
            return credited.subtract(debited);
        }

        /** First figure of the summary that differs; null = none. */
        BadInputException fault(final XmlElement summary, final CamtAccount money) {
            final Map<String, BigInteger> figures = new LinkedHashMap<>();
            figures.put("TtlNtries/NbOfNtries", BigInteger.valueOf(credits + debits));
            figures.put("TtlCdtNtries/NbOfNtries", BigInteger.valueOf(credits));
            figures.put("TtlDbtNtries/NbOfNtries", BigInteger.valueOf(debits));
            figures.put("TtlNtries/Sum", credited.add(debited));
            figures.put("TtlCdtNtries/Sum", credited);
            figures.put("TtlDbtNtries/Sum", debited);
            figures.put("TtlNtries/TtlNetNtryAmt", net().abs());
            figures.put("TtlNtries/TtlNetNtry/Amt", net().abs());
            for (final Map.Entry<String, BigInteger> figure : figures.entrySet()) {
                final XmlElement stated = summary.child(figure.getKey());
                final boolean isCount = figure.getKey().endsWith("NbOfNtries");
                if (stated != null && !figure.getValue().equals(BigInteger.valueOf(stated.amount(isCount ? 0 : money.decimals())))) {
                    return stated.bad(isCount ? "the statement has " + figure.getValue() + " such entries"
                        : "the entries add up to " + money.text(figure.getValue()));
                }
            }
            for (final String path : List.of("TtlNtries/CdtDbtInd", "TtlNtries/TtlNetNtry/CdtDbtInd")) {
                final XmlElement side = summary.child(path);
                if (side != null && net().signum() == (CamtAccount.isCredit(side) ? -1 : 1)) {
                    return side.bad("the entries add up to " + money.text(net()));
                }
            }
            return null;
        }
    }
}
