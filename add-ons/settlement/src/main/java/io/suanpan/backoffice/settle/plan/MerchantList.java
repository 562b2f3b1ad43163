package io.suanpan.backoffice.settle.plan;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.client.spool.Spool;
import io.suanpan.engine.file.Sha256;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.StatedCharset;
import io.suanpan.input.file.TotalRows;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.agrona.collections.LongHashSet;

/**
 * Merchants of a plan. The whole file is checked and copied before the first command, so a change of the file does not reach the
 * run. A bad row holds back its merchant alone. Only the ids of the accounts stay in memory. Main thread.
 */
public final class MerchantList implements Closeable {
    private static final int BATCH = 2_048;

    private final SettlementPlan plan;
    private final List<Terms> terms;
    private final Spool rows = new Spool();
    private final LongHashSet accounts = new LongHashSet();
    /** Line of the second row of each account that the file has twice. */
    private final Map<Long, Long> twice = new HashMap<>();
    private final Map<String, Integer> addressColumns = new HashMap<>();
    private BadInputException firstFault;
    private long faults;
    private long count;
    private long fingerprint;
    private long left;

    private MerchantList(final SettlementPlan plan) throws IOException {
        this.plan = plan;
        this.terms = plan.terms();
    }

    public static MerchantList read(final SettlementPlan plan) throws IOException {
        final MerchantList list = new MerchantList(plan);
        final StatedCharset charset = new StatedCharset(plan.charset(), "merchants-charset");
        InputFile.requireOneReading(plan.merchants(), charset); // these names go to the bank
        try (InputFile file = InputFile.open(plan.merchants(), charset, plan.sheet())) {
            list.copy(CsvTable.open(file, plan.terms().size() == 1 ? List.of("account", "name", "bank_account")
                : List.of("account", "name", "bank_account", "terms"))); // a misspelt column must not give everybody the default
            if (list.count == 0) {
                throw new BadInputException(file.name() + ": has no merchants below its header, so the date would be settled for nobody");
            }
            if (list.faults == list.count) {
                throw list.firstFault;
            }
            list.fingerprint = list.rows.fingerprint(Sha256.start(), plan.essence());
            return list;
        } catch (final IOException | RuntimeException e) {
            list.close();
            throw e;
        }
    }

    /** Reads a list, and passes on its rows, some thousand at a time. */
    public static void forEach(final SettlementPlan plan, final Receiver<List<Merchant>> reader) throws IOException {
        try (MerchantList list = read(plan)) {
            list.forEach(reader);
        }
    }

    /** Passes on the account of each row that names one. */
    public static void accounts(final SettlementPlan plan, final LongConsumer accounts) throws IOException {
        forEach(plan, rows -> rows.stream().mapToLong(Merchant::account).filter(account -> account != 0).forEach(accounts));
    }

    /** Passes on the rows from the first on, some thousand at a time. */
    public void forEach(final Receiver<List<Merchant>> reader) throws IOException {
        rewind();
        while (left > 0) {
            reader.take(next(BATCH));
        }
    }

    public long count() {
        return count;
    }

    /** Hash of the plan and of all merchants. */
    public long fingerprint() {
        return fingerprint;
    }

    public void rewind() throws IOException {
        rows.rewind();
        left = count;
    }

    /** The next merchants; none at the end. */
    public List<Merchant> next(final int most) throws IOException {
        final List<Merchant> merchants = new ArrayList<>(most);
        for (; left > 0 && merchants.size() < most; left--) {
            merchants.add(readRow());
        }
        return merchants;
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }

    private Merchant readRow() throws IOException {
        final long account = rows.number();
        final long reserve = rows.number();
        final int index = (int) rows.number();
        if (index < 0) {
            return new Merchant(account, reserve, null, null, null, rows.text());
        }
        final Party party = Party.read(rows);
        final Address address = plan.bank().sepa() == null ? Address.NONE : Address.read(rows);
        final long repeated = twice.containsKey(account) ? account : reserve;
        return new Merchant(account, reserve, terms.get(index), party, address, !twice.containsKey(repeated) ? null : "merchants: line "
            + twice.get(repeated) + ": account " + repeated + " is in the file twice. Each merchant needs accounts of its own");
    }

    private void copy(final CsvTable table) throws IOException {
        final int account = table.column("account");
        final int name = table.column("name");
        final int bankAccount = table.column("bank_account");
        final int bank = table.column("bank");
        final int termsName = table.column("terms");
        final int reserve = table.column("reserve_account");
        final Map<String, Integer> indexes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        terms.forEach(each -> indexes.put(each.name(), indexes.size()));
        for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord()) {
            if (TotalRows.isTotal(record, account)) {
                continue;
            }
            long id = 0;
            long reserveId = 0;
            count++;
            try {
                final Cells cells = table.cells(record);
                id = account(cells, account);
                reserveId = text(cells, reserve).isEmpty() ? 0 : account(cells, reserve);
                final Integer index = indexes.get(text(cells, termsName).isEmpty() ? "default" : text(cells, termsName));
                if (index == null) {
                    throw cells.bad(termsName < 0 ? account : termsName,
                        "needs one of the plan's terms in the column terms: " + String.join(", ", indexes.keySet()));
                }
                if (reserveId == 0 && terms.get(index).reservePpm() > 0) {
                    throw cells.bad(account, "has terms with a reserve, so it needs a reserve_account");
                }
                final Party party = party(cells, name, cells.requiredNumber(bankAccount), text(cells, bank));
                final Address address = plan.bank().sepa() == null ? null : address(table, party);
                party.write(rows.add(id).add(reserveId).add(index));
                if (address != null) {
                    address.write(rows);
                }
            } catch (final BadInputException e) {
                if (record.getFields().stream().anyMatch(cell -> cell.lines().count() > 1)) { // stray quotes hide other rows
                    throw e;
                }
                firstFault = faults++ == 0 ? e : firstFault;
                rows.add(id).add(reserveId).add(-1).add(e.getMessage().replace(plan.merchants().toString(), "merchants"));
            }
        }
    }

    private Party party(final Cells cells, final int name, final String account, final String bank) {
        try {
            final Party party = Party.payee(text(cells, name), account, bank);
            plan.bank().checkDigits().forEach(rule -> rule.require(party));
            if (plan.bank().format() == Bank.Format.CSV && "=+-@".indexOf(party.name().charAt(0)) >= 0) {
                throw cells.bad(name, "must not begin with =, +, - or @: a spreadsheet would run it as a formula in the bank file");
            }
            if (plan.bank().map() != null && !plan.bank().map().canWrite(party.name())) {
                throw cells.bad(name, "has a character that the charset of the bank file lacks");
            }
            return party;
        } catch (final IllegalArgumentException e) {
            throw cells.bad(e.getMessage());
        }
    }

    private Address address(final CsvTable table, final Party party) {
        try {
            final Address address = Address.of(part -> text(table.cells(), addressColumns.computeIfAbsent(part, table::column)));
            plan.bank().sepa().require(party, address);
            return address;
        } catch (final IllegalArgumentException e) {
            throw table.cells().bad(e.getMessage());
        }
    }

    private long account(final Cells cells, final int column) {
        final Long id = Section.number(cells.requiredNumber(column), 1, Long.MAX_VALUE);
        if (id == null) {
            throw cells.bad(column, "must be the id of an account, from 1 to 2^63-1");
        }
        if (id == plan.bankAccount() || id == plan.controlAccount()) {
            throw cells.bad(column, "is the plan's bank-account or control-account");
        }
        if (!accounts.add(id)) { // a second row of an account would put its one payout into the bank file twice
            twice.put(id, cells.line());
        }
        return id;
    }

    private static String text(final Cells cells, final int column) {
        return column < 0 ? "" : cells.text(column);
    }
}
