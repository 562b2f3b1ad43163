package io.suanpan.backoffice.settle.bank;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.settle.plan.AnswerMap;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.client.spool.Spool;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.TotalRows;
import io.suanpan.input.file.XmlElement;
import io.suanpan.input.file.XmlFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Answer of the bank, in a table or ISO 20022 {@code pain.002}. The whole file is checked and copied before anything is booked. Reported
 * statuses on whole bank files come after those on the payouts that they contain. Main thread.
 */
public final class AnswerFile implements Closeable {
    private static final Set<String> PENDING = Set.of("ACCC", "ACCP", "ACFC", "ACIS", "ACPD", "ACSC", "ACSP", "ACTC", "ACWC", "ACWP",
        "BLCK",
        "PART", "PATC", "PDNG", "PRES", "RCVC", "RCVD", "RVNC");
    /** Results of a Verification of Payee: the file has mismatches; a close match; no check is possible; no match. */
    private static final Set<String> UNMATCHED = Set.of("RVCM", "RVMC", "RVNA", "RVNM");
    /** Part of the name of each column that can say why a payout was rejected. */
    private static final Pattern REASON = Pattern.compile("reason|error|message|code|原因", Pattern.CASE_INSENSITIVE);

    private final SettlementPlan plan;
    private final Problems problems;
    private final Spool statuses = new Spool();
    private final Map<LocalDate, Long> rejections = new HashMap<>();
    private final Set<LocalDate> rejectedFiles = new HashSet<>();
    private final Set<LocalDate> executedFiles = new HashSet<>();
    private long count;

    private AnswerFile(final SettlementPlan plan, final Problems problems) throws IOException {
        this.plan = plan;
        this.problems = problems;
    }

    /**
     * Reads a file.
     *
     * @param problems receives the rows whose number is none of a payout
     */
    public static AnswerFile read(final Path path, final SettlementPlan plan, final Problems problems) throws IOException {
        final AnswerFile answer = new AnswerFile(plan, problems);
        try {
            final boolean isXml = InputFile.start(new InputFile.Part(path, null)).startsWith("<");
            try (InputFile file = isXml ? InputFile.openXml(path) : plan.bank().answers().table().open(path)) {
                if (isXml) {
                    answer.readReport(XmlFile.open(file, "pain.002"));
                } else {
                    answer.readTable(file, plan.bank().answers());
                }
            }
            return answer;
        } catch (final IOException | RuntimeException e) {
            answer.close();
            throw e;
        }
    }

    public long count() {
        return count;
    }

    /** Extent of this answer's rejections in a run. */
    Payout.Reach reach(final Run run) {
        final boolean rejectsAll = rejections.getOrDefault(run.bookDate(), 0L) >= run.payouts();
        if (rejectedFiles.contains(run.bookDate()) || (rejectsAll && run.payouts() > 1)) {
            return Payout.Reach.WHOLE_FILE;
        }
        return !rejectsAll && executedFiles.contains(run.bookDate()) ? Payout.Reach.EXCEPTION : Payout.Reach.ALONE;
    }

    /** Reads the reported statuses with {@link ReportedStatus#read}. */
    public Spool statuses() throws IOException {
        return statuses.rewind();
    }

    @Override
    public void close() throws IOException {
        statuses.close();
    }

    private void readTable(final InputFile file, final AnswerMap map) throws IOException {
        final CsvTable table = map.table().table(file, map.required());
        final int id = table.column(map.column("payout-id"));
        final int status = table.column(map.column("status"));
        final int amount = table.column(map.column("amount"));
        final int currency = table.column(map.column("currency"));
        final TotalRows totals = new TotalRows(table, new int[] {id}, this::amount, plan.decimals(), amount);
        final int[] reasons = IntStream.range(0, table.header().size())
            .filter(column -> column == table.column(map.column("reason")) || REASON.matcher(table.header().get(column)).find()).toArray();
        for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord()) {
            final Cells cells = totals.row(record);
            if (cells == null) {
                continue;
            }
            final boolean isForeign = currency >= 0 && !cells.text(currency).isBlank()
                && !Currencies.code(cells.text(currency)).equals(plan.currency());
            final String reason = IntStream.of(reasons).mapToObj(cells::text).collect(Collectors.joining("\n"));
            final Evidence fate = Evidence.valueOf(map.status(cells, status).name()).because(reason);
            add(map.columns().isEmpty() ? cells.requiredNumber(id) : PayoutNumber.within(cells.text(id)), fate,
                isForeign ? ReportedStatus.FOREIGN : amount < 0 || cells.text(amount).isBlank() || Cells.isDash(cells.text(amount)) ? -1
                    : amount(cells, amount),
                -1, cells.line(), reason);
        }
    }

    private long amount(final Cells cells, final int column) {
        try {
            final AnswerMap map = plan.bank().answers();
            final long amount = Cells.isDash(cells.text(column)) ? 0
                : map.table().amounts().parse(cells.text(column), map.hasMinorUnits() ? 0 : plan.decimals());
            if (amount < 0) {
                throw cells.bad(column, "must not be negative");
            }
            return amount;
        } catch (final NumberFormatException e) {
            throw cells.bad(column, e.getMessage() + " (for grouped digits or a decimal comma, set bank.answers-decimal-mark in the plan,"
                + " or decimal-mark in its map)");
        }
    }

    private void readReport(final XmlFile xml) throws IOException {
        Scope group = null;
        while (xml.nextChild()) {
            if (!xml.name().equals("CstmrPmtStsRpt") || group != null) {
                throw xml.bad("must have one CstmrPmtStsRpt, and nothing else");
            }
            group = new Scope(null);
            while (xml.nextChild()) {
                switch (xml.name()) {
                    case "OrgnlGrpInfAndSts" -> readScope(xml, group);
                    case "OrgnlPmtInfAndSts" -> readBlock(xml, group);
                    default -> xml.skip();
                }
            }
        }
        if (group == null || group.id == null) {
            throw xml.bad("has no OrgnlGrpInfAndSts with an OrgnlMsgId");
        }
        if (!group.hasBlocks) {
            addScope(group);
        }
    }

    private void readBlock(final XmlFile xml, final Scope group) throws IOException {
        final Scope block = new Scope(group);
        readScope(xml, block);
        if (block.id == null || group.id == null) {
            throw xml.bad("OrgnlPmtInfAndSts needs an OrgnlPmtInfId, and OrgnlGrpInfAndSts before it");
        }
        if (block.status != group.status && block.status.isFinal() && group.status.isFinal()) {
            throw xml.bad("PmtInfSts contradicts GrpSts. Ask the bank");
        }
        group.hasBlocks = true;
        addScope(block);
    }

    private void readScope(final XmlFile xml, final Scope scope) throws IOException {
        scope.line = xml.line();
        while (xml.nextChild()) {
            final XmlElement element = xml.element();
            switch (element.name()) {
                case "OrgnlMsgId", "OrgnlPmtInfId" -> scope.id = element.text();
                case "OrgnlNbOfTxs" -> scope.count = element.count();
                case "OrgnlCtrlSum" -> scope.amount = isOfOtherPlan(scope) ? ReportedStatus.FOREIGN : element.amount(plan.decimals());
                case "NbOfTxsPerSts" -> scope.exceptions += status(element.required("DtldSts")) == scope.status ? 0
                    : Math.min(Integer.MAX_VALUE, element.required("DtldNbOfTxs").count());
                case "GrpSts", "PmtInfSts" -> scope.status = status(element);
                case "StsRsnInf" -> scope.isDuplicate |= isDuplicate(reason(element));
                case "TxInfAndSts" -> readPayout(element, scope);
                default -> {}
            }
        }
    }

    private void readPayout(final XmlElement payout, final Scope scope) throws IOException {
        final XmlElement amount = payout.child("OrgnlTxRef/Amt/InstdAmt");
        final Evidence status = payout.child("TxSts") == null ? scope.status : status(payout.child("TxSts"));
        final String reason = payout.children("StsRsnInf").stream().map(AnswerFile::reason).collect(Collectors.joining("\n"));
        final boolean isDuplicate = scope.isDuplicate || isDuplicate(reason);
        scope.listsPending |= !status.isFinal();
        scope.listedExceptions += status == scope.status ? 0 : 1;
        add(payout.required("OrgnlEndToEndId").text(),
            status == Evidence.REJECTED && (isDuplicate || scope.isInOtherMessage()) ? Evidence.DOUBTFUL : status,
            amount == null ? -1 : plan.currency().equals(amount.attribute("Ccy")) ? amount.amount(plan.decimals()) : ReportedStatus.FOREIGN,
            -1, payout.line(), reason);
    }

    /** A final status of a whole file counts for the payouts that the report does not list. */
    private void addScope(final Scope scope) throws IOException {
        final Evidence status = !scope.listsPending ? scope.status : switch (scope.status) {
            case PAID, ACCEPTED -> Evidence.ACCEPTED;
            default -> Evidence.PENDING;
        };
        final PayoutNumber number = PayoutNumber.parse(scope.id);
        final Scope group = scope.group == null ? scope : scope.group;
        final long exceptions = Math.max(scope.exceptions, group.status == status ? group.exceptions : 0);
        if (status.isFinal() && exceptions > scope.listedExceptions) {
            problems.add("line " + scope.line, "the status of the whole file is not booked: NbOfTxsPerSts counts " + exceptions
                + " payouts with another status, and the report lists " + scope.listedExceptions + ". Ask the bank for all of them");
            if (number != null && number.isFile()) { // a part of it may be paid
                add(scope.id, Evidence.ACCEPTED, -1, -1, scope.line, "");
            }
        } else if (number != null && number.isFile()) {
            add(scope.id, status == Evidence.REJECTED && (scope.isDuplicate || scope.isInOtherMessage()) ? Evidence.DOUBTFUL : status,
                scope.amount, scope.count, scope.line, "");
        } else if (status.isFinal()) {
            problems.add("line " + scope.line, BadInputException.quote(scope.id) + " is not the number of a bank file of a settlement");
        }
    }

    /** The sums of such a file can have other decimals. */
    private boolean isOfOtherPlan(final Scope scope) {
        final PayoutNumber number = scope.id == null ? null : PayoutNumber.parse(scope.id);
        return number != null && number.isFile() && number.account() != plan.controlAccount();
    }

    private Evidence status(final XmlElement code) {
        if (plan.bank().paidStatuses().contains(code.text())) {
            return Evidence.PAID;
        }
        if (code.text().equals("RJCT") || code.text().equals("CANC")) {
            return Evidence.REJECTED;
        }
        if (UNMATCHED.contains(code.text())) {
            return Evidence.UNMATCHED_PAYEE;
        }
        if (!PENDING.contains(code.text())) {
            throw code.bad("is not a status of ISO 20022, such as ACSC, RJCT or PDNG");
        }
        return code.text().startsWith("AC") || code.text().equals("PART") ? Evidence.ACCEPTED : Evidence.PENDING;
    }

    private static String reason(final XmlElement reason) {
        return Stream
            .concat(Stream.of(reason.text("Rsn/Cd"), reason.text("Rsn/Prtry")), reason.children("AddtlInf").stream().map(XmlElement::text))
            .collect(Collectors.joining("\n"));
    }

    private static boolean isDuplicate(final String reason) {
        return Evidence.REJECTED.because(reason) == Evidence.DOUBTFUL;
    }

    private void add(final String id, final Evidence status, final long amount, final long payouts, final long line,
        final String reason) throws IOException {
        final PayoutNumber number = PayoutNumber.parse(id);
        if (number == null) {
            problems.add("line " + line, BadInputException.quote(id) + " is not the number of a payout, such as 20261124-20010001");
        } else {
            final boolean isFailure = status.isFinal() && status != Evidence.PAID;
            new ReportedStatus(number, status, amount, payouts, line, isFailure && ReportedStatus.blamesAccount(reason)).write(statuses);
            count++;
            if (!number.isFile() || number.account() == plan.controlAccount()) {
                tally(number, status);
            }
        }
    }

    private void tally(final PayoutNumber number, final Evidence status) {
        if (status == Evidence.ACCEPTED || status == Evidence.PAID) {
            executedFiles.add(number.bookDate());
        } else if (status == Evidence.REJECTED && number.isFile()) {
            rejectedFiles.add(number.bookDate());
        } else if (status == Evidence.REJECTED) {
            rejections.merge(number.bookDate(), 1L, Long::sum);
        }
    }

    /** Original message, or a block of it, which inherits what it does not say itself. */
    private static final class Scope {
        /** Null = this is the message. */
        final Scope group;

        String id;
        Evidence status = Evidence.PENDING;
        boolean isDuplicate;
        long amount = -1;
        long count = -1;
        long line;
        boolean hasBlocks;
        boolean listsPending;
        /** Payouts with another status than this one's: as the bank counts them, and as it lists them. */
        long exceptions;
        long listedExceptions;

        Scope(final Scope group) {
            this.group = group;
            if (group != null) {
                status = group.status;
                isDuplicate = group.isDuplicate;
                amount = group.amount;
                count = group.count;
            }
        }

        /** Returns true if this is our block under a message id that is not ours, so that it can be a second copy. */
        boolean isInOtherMessage() {
            return group != null && id != null && PayoutNumber.parse(id) != null && !id.equalsIgnoreCase(group.id);
        }
    }
}
