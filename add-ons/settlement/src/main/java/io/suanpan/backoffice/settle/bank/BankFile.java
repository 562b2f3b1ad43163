package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.calculation.Totals;
import io.suanpan.backoffice.settle.plan.Address;
import io.suanpan.backoffice.settle.plan.Bank;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.Party;
import io.suanpan.backoffice.settle.plan.PayoutMap;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.client.spool.Spool;
import io.suanpan.engine.file.Sha256;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;

/**
 * File with the payouts of a run, for the bank. Its bytes follow from the ledger and the plan alone, so every process writes the same. The
 * payouts wait on disk, because the file begins with their sum. Main thread.
 */
public final class BankFile implements Closeable {
    private static final List<String> COLUMNS = List.of("payout_id", "execution_date", "name", "bank_account", "bank", "amount", "currency",
        "remittance");

    private final SettlementPlan plan;
    private final Run run;
    private final boolean hasShortIds;
    private final Spool payouts = new Spool();

    /** Begins a file. That of an earlier release has no short ids, and is written again as it was. */
    public BankFile(final SettlementPlan plan, final Run run, final boolean hasShortIds) throws IOException {
        this.hasShortIds = hasShortIds;
        this.plan = plan;
        this.run = run;
    }

    public void add(final Merchant merchant, final long amount) throws IOException {
        merchant.party().write(payouts.add(merchant.account()).add(amount));
        if (plan.bank().sepa() != null) {
            merchant.address().write(payouts);
        }
    }

    /** Writes the payouts that were added, and returns a fingerprint of the bytes. */
    public long write(final OutputStream file, final Totals totals) throws IOException {
        final MessageDigest sha256 = Sha256.start();
        if (plan.bank().map() != null) {
            writeMapped(file, sha256, totals);
        } else {
            try {
                writeOwn(new BufferedOutputStream(new DigestOutputStream(file, sha256), Spool.BUFFER_BYTES), totals);
            } catch (final XMLStreamException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return ByteBuffer.wrap(sha256.digest()).getLong();
    }

    private void writeOwn(final OutputStream out, final Totals totals) throws IOException, XMLStreamException {
        final LocalDate date = run.bookDate();
        final String executionDate = run.begin().bookDate().toString();

        final Pain001 xml = plan.bank().format() == Bank.Format.CSV ? null : new Pain001(out, plan, run, totals);
        final Sheet csv = xml == null ? SheetFormat.PLAIN.open(out, "payouts", COLUMNS) : null;
        final Spool in = payouts.rewind();
        for (long i = 0; i < totals.payouts(); i++) {
            final PayoutNumber number = new PayoutNumber(date, in.number(), false);
            final String remittance = remittance(number);
            final long amount = in.number();
            final Party payee = Party.read(in);
            if (csv == null) {
                xml.payout(id(number), amount, payee, plan.bank().sepa() == null ? Address.NONE : Address.read(in), remittance);
            } else {
                csv.text(id(number)).text(executionDate).text(payee.name()).text(payee.account()).text(payee.bank())
                    .amount(amount, plan.decimals()).text(plan.currency()).text(remittance).endRow();
            }
        }
        if (csv == null) {
            xml.finish();
        } else {
            csv.finish();
        }
        out.flush();
    }

    @Override
    public void close() throws IOException {
        payouts.close();
    }

    private String id(final PayoutNumber number) {
        return hasShortIds && plan.bank().hasShortIds() ? number.shortText() : number.toString();
    }

    /** The short id comes first, because banks cut texts at their ends. A text needs none if no bank cuts the long id. */
    private String remittance(final PayoutNumber number) {
        final boolean needsShortId = plan.bank().hasShortIds() || number.toString().length() > PayoutNumber.KEPT;
        return (hasShortIds && needsShortId ? number.shortText() + ' ' : "") + "Settlement " + run.bookDate();
    }

    private void writeMapped(final OutputStream file, final MessageDigest digest, final Totals totals) throws IOException {
        final PayoutMap map = plan.bank().map();
        final LocalDate day = plan.executionDate(run.begin().bookDate());
        final Map<String, Object> fields = new HashMap<>(Map.of("file_id", new PayoutNumber(run.bookDate(), plan.controlAccount(), true),
            "execution_date", day, "yyyymmdd", DateTimeFormatter.BASIC_ISO_DATE.format(day), "currency", plan.currency(),
            "remittance", "Settlement " + run.bookDate(), "count", totals.payouts(),
            "total", BigDecimal.valueOf(totals.total(), plan.decimals()), "total_minor", totals.total()));
        final PayoutMap.Rows rows = new PayoutMap.Rows(map, file, digest, fields);
        rows.write(map.before());
        rows.write(map.titles());
        final Spool in = payouts.rewind();
        for (long row = 1; row <= totals.payouts(); row++) {
            final PayoutNumber number = new PayoutNumber(run.bookDate(), in.number(), false);
            final long amount = in.number();
            final Party payee = Party.read(in);
            fields
                .putAll(Map.of("payout_id", number, "row", row, "name", payee.name(), "bank_account", payee.account(), "bank", payee.bank(),
                    "amount", BigDecimal.valueOf(amount, plan.decimals()), "amount_minor", amount, "short_id", number.shortText(),
                    "remittance", remittance(number)));
            rows.write(map.cells());
        }
        fields.put("remittance", "Settlement " + run.bookDate());
        rows.write(map.after());
        rows.finish();
    }
}
