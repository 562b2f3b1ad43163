package io.suanpan.input.bill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers and writers keep no rows: a heap that is smaller than the rows is enough, and the work for each row stays the same. */
@Tag(Campaign.LONG)
final class LargeBillsTest {
    @Test
    void shouldNeedTheSameMemoryForTenTimesTheRows(@TempDir final Path home) throws Exception {
        final int rows = Campaign.size(1, 12_000);
        Sample.writeWorkbook(home.resolve(rows + ".xlsx"), 1, rows);
        Sample.writeWorkbook(home.resolve(10 * rows + ".xlsx"), 1, 10 * rows);
        final Process child = ChildJvm
            .of(List.of("-Xmx32m", "-Xmn4m"), LargeBillsTest.class, home.toString(), "" + rows).start();
        final String said = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        System.out.print(said);
        assertEquals(0, child.waitFor(), said);
    }

    /** Arguments: a directory, and the smaller number of rows. Copies each bill into a table. */
    public static void main(final String[] arguments) throws IOException {
        final Path home = Path.of(arguments[0]);
        final int rows = Integer.parseInt(arguments[1]);
        for (final Sample sample : List.of(Sample.WECHAT, Sample.ALIPAY, Sample.PAYPAL, Sample.CAMT053, Sample.MT940, Sample.UNIONPAY,
            Sample.MAPPED)) {
            final SheetFormat format = sample == Sample.MAPPED ? SheetFormat.XLSX : SheetFormat.CSV;
            final long small = allocated(sample, rows, format, home);
            final long large = allocated(sample, 10 * rows, format, home);
            if (large > 12 * small) {
                throw new AssertionError(sample + " allocated " + small + " and " + large + " bytes");
            }
        }
    }

    private static long allocated(final Sample sample, final int rows, final SheetFormat format, final Path home) throws IOException {
        final Path file = home.resolve("bill");
        try (Writer out = Files.newBufferedWriter(file, sample.charset())) {
            sample.write(1, rows, out);
        }
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final long before = threads.getCurrentThreadAllocatedBytes();
        final long startNs = threads.getCurrentThreadCpuTime();
        final Bill bill = sample.bill(home, Sample.DAY);
        final Sheet sheet = format.open(OutputStream.nullOutputStream(), "rows", List.of("number", "time", "amount"));
        try (InputFile text = bill.open(sample == Sample.MAPPED ? home.resolve(rows + ".xlsx") : file)) {
            if (bill.read(text, row -> copy(row, sheet)).rows() != rows) {
                throw new AssertionError(sample + " has lost rows");
            }
        }
        sheet.finish();
        System.out.println(sample + ", " + rows + " rows: " + (threads.getCurrentThreadCpuTime() - startNs) / rows + " ns for each");
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static void copy(final BillRow row, final Sheet sheet) {
        try {
            sheet.text(row.merchantNo()).text(row.time()).amount(row.amount(), 2).endRow();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
