package io.suanpan.input.camt;

import io.suanpan.input.file.XmlElement;
import io.suanpan.input.file.XmlFile;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reader of one entry ({@code Ntry}) of a statement. A batch can have any number of transactions, so they are passed on one by
 * one. A single transaction has the amount of its entry, because its own can be before charges or in another currency.
 */
final class CamtEntry {
    private static final String NOT_PROVIDED = "NOTPROVIDED";
    private static final List<String> AMOUNTS = List.of("Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt");
    private static final Set<String> FIELDS = Set.of("Amt", "CdtDbtInd", "Sts", "BookgDt", "AcctSvcrRef", "NtryRef", "Chrgs", "BkTxCd",
        "AddtlNtryInf");
    private static final Set<String> REPEATED = Set.of("Chrgs", "BkTxCd", "AddtlNtryInf");
    /** Families and subfamilies of ISO 20022 for charges, commissions and fees, and SWIFT's type among a bank's own codes. */
    private static final Pattern CHARGE = Pattern.compile("CHRG|COMM|FEES|[NF]?CHG(\\W.*)?");
    private static final List<String> CODES = List.of("Domn/Fmly/SubFmlyCd", "Domn/Fmly/Cd", "Prtry/Cd");

    private final XmlFile xml;
    /** Finds the account from the amount of the entry. */
    private final Function<XmlElement, CamtAccount> account;
    private final Consumer<BankEntry> listener;
    private final long line;
    private final Map<String, XmlElement> fields = new HashMap<>();
    private String batchId = "";
    private XmlElement first;
    private String firstBatchId;
    private long transactions;
    private long passedOn;
    /** True if the transactions may differ from the entry: one has charges, or no amount. */
    private boolean mayDiffer;

    CamtEntry(final XmlFile xml, final Function<XmlElement, CamtAccount> account, final Consumer<BankEntry> listener) {
        this.xml = xml;
        this.account = account;
        this.listener = listener;
        this.line = xml.line();
    }

    /** Reads the entry to its end. */
    CamtEntry read() {
        while (xml.nextChild()) {
            final String name = xml.name();
            if (name.equals("NtryDtls")) {
                readDetails();
            } else if (!FIELDS.contains(name)) {
                xml.skip();
            } else if (fields.put(name, xml.element()) != null && !REPEATED.contains(name)) {
                throw xml.bad("Ntry: has " + name + " twice");
            }
        }
        if (transactions <= 1) {
            pass(first, first == null ? batchId : firstBatchId, amount(), true);
        } else if (passedOn != amount()) {
            if (!mayDiffer && !fields.containsKey("Chrgs")) {
                throw field("Amt").bad("the transactions of the entry add up to " + money().text(BigInteger.valueOf(passedOn).abs()));
            }
            pass(null, batchId, add(amount(), -passedOn), true);
        }
        return this;
    }

    private void readDetails() {
        final long before = transactions;
        final long passedBefore = passedOn;
        XmlElement batch = null;
        while (xml.nextChild()) {
            if (xml.name().equals("Btch")) {
                batch = xml.element();
                batchId = batch(batch.text("PmtInfId"), batch.text("MsgId"));
            } else if (xml.name().equals("TxDtls")) {
                onTransaction(xml.element());
            } else {
                xml.skip();
            }
        }
        // Banks describe a batch that they do not itemise with one transaction, or none.
        final XmlElement count = batch == null ? null : batch.child("NbOfTxs");
        if (count != null && transactions - before > 1 && count.count() != transactions - before) {
            throw count.bad("the batch has " + (transactions - before) + " transactions");
        }
        final XmlElement total = batch == null ? null : batch.child("TtlAmt");
        if (money().owns(total) && before != 1 && transactions - before > 1 && !mayDiffer && !fields.containsKey("Chrgs")) {
            final BigInteger sum = BigInteger.valueOf(passedOn).subtract(BigInteger.valueOf(passedBefore)).abs();
            if (!sum.equals(BigInteger.valueOf(total.amount(money().decimals())))) {
                throw total.bad("the transactions of the batch add up to " + money().text(sum));
            }
        }
    }

    private void onTransaction(final XmlElement transaction) {
        if (++transactions == 1) {
            first = transaction;
            firstBatchId = batchId;
            return;
        }
        if (transactions == 2) {
            passPart(first, firstBatchId);
        }
        passPart(transaction, batchId);
    }

    private void passPart(final XmlElement transaction, final String batch) {
        final XmlElement own = AMOUNTS.stream().map(transaction::child).filter(money()::owns).findFirst().orElse(null);
        final XmlElement side = transaction.child("CdtDbtInd");
        final long amount = own == null ? 0 : money().signed(own, side == null ? isCredit() : CamtAccount.isCredit(side));
        mayDiffer |= own == null || transaction.child("Chrgs") != null;
        passedOn = add(passedOn, amount);
        pass(transaction, batch, amount, own != null);
    }

    private long add(final long a, final long b) {
        try {
            return Math.negateExact(Math.negateExact(Math.addExact(a, b)));
        } catch (final ArithmeticException e) {
            throw xml.bad("the transactions of the entry add up to more than 2^63-1 minor units");
        }
    }

    /** Passes on a transaction; null = the entry itself, or its rest. */
    private void pass(final XmlElement transaction, final String batch, final long amount, final boolean hasAmount) {
        final XmlElement date = fields.get("BookgDt");
        final String endToEndId = text(transaction, "Refs/EndToEndId");
        listener.accept(new BankEntry(money().id(), money().currency(), amount, hasAmount, isBooked(),
            date == null ? null : CamtAccount.date(date), endToEndId.equalsIgnoreCase(NOT_PROVIDED) ? "" : endToEndId,
            either(text(transaction, "RmtInf/Strd/CdtrRefInf/Ref"), text(transaction, "RmtInf/Ustrd")),
            either(text(transaction, "Refs/AcctSvcrRef"), either(text("AcctSvcrRef"), text("NtryRef"))),
            batch(batch(text(transaction, "Refs/PmtInfId"), text(transaction, "Refs/MsgId")), batch),
            transaction == null ? line : transaction.line(),
            mark(transaction), String.join("\n", text(transaction, "RtrInf/Rsn/Cd"), text(transaction, "RtrInf/Rsn/Prtry"),
                text(transaction, "RtrInf/AddtlInf"), text(transaction, "AddtlTxInf"))));
    }

    /** A bank can give a batch an id of its own, beside the one of our file. */
    private static String batch(final String first, final String second) {
        return first.isEmpty() || (second.contains("-C") && !first.contains("-C")) ? second : first;
    }

    private BankEntry.Mark mark(final XmlElement transaction) {
        final XmlElement own = transaction == null ? null : transaction.child("BkTxCd");
        final XmlElement code = own == null ? fields.get("BkTxCd") : own;
        final List<String> codes = code == null ? List.of() : CODES.stream().map(code::text).toList();
        if (codes.stream().anyMatch(CHARGE.asMatchPredicate())) {
            return BankEntry.Mark.CHARGE;
        }
        return codes.contains("INTR") ? BankEntry.Mark.INTEREST : BankEntry.Mark.NONE;
    }

    long amount() {
        return money().signed(field("Amt"), isCredit());
    }

    boolean isCredit() {
        return CamtAccount.isCredit(field("CdtDbtInd"));
    }

    /** The status is a text up to version 06, and a code in an element of its own from version 07. */
    boolean isBooked() {
        final XmlElement status = field("Sts");
        return either(status.text(), status.text("Cd")).equalsIgnoreCase("BOOK");
    }

    private CamtAccount money() {
        return account.apply(field("Amt"));
    }

    private XmlElement field(final String name) {
        final XmlElement field = fields.get(name);
        if (field == null) {
            throw xml.bad("Ntry: has no " + name + " before its details");
        }
        return field;
    }

    private String text(final String field) {
        return fields.containsKey(field) ? fields.get(field).text() : "";
    }

    private static String text(final XmlElement transaction, final String path) {
        return transaction == null ? "" : transaction.text(path);
    }

    private static String either(final String text, final String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }
}
