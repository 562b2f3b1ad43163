package io.suanpan.input.bill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.Archives;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Random bills in every format: as users save them, and damaged. */
@Tag(Campaign.SCALED)
class RandomBillsTest {
    private static final List<String> NOISE = List.of("\"", ",", ";", "`", "\n", "\r", "#", "-", ".", "0", "9", "99999999999999999999",
        "\0",
        "<", ">", "&", "</", "\t", " ", "茶", "\uFEFF", "\uFFFF", "{", "[", "${", "=", "Total");

    private final long seed = Seeds.next(RandomBillsTest.class);
    private final SplittableRandom random = new SplittableRandom(seed);
    @TempDir
    private Path home;

    @ParameterizedTest
    @EnumSource
    void shouldReadTheSameHoweverItWasSaved(final Sample sample) throws IOException {
        for (int round = 0; round < Campaign.size(5, 40); round++) {
            final int count = random.nextInt(sample == Sample.UNIONPAY ? 1 : 0, 30);
            final Path file = Files.write(home.resolve("bill"), saved(sample.text(seed + round, count), sample.charset()));
            final Bill bill = sample.bill(home, Sample.DAY);
            assertEquals(sample.movements(seed + round, count).toList(), read(bill, file));
            Stream.of(Kind.PAYMENT, Kind.REFUND).forEach(kind -> assertEquals(sample.has(kind), bill.covers(kind)));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseTheBillOfAnotherDay(final Sample sample) throws IOException {
        final Path file = Files.writeString(home.resolve("bill"), sample.text(seed, 3), sample.charset());
        final Bill bill = sample.bill(home, Sample.DAY.plusDays(1));
        final String message = assertThrows(BadInputException.class, () -> read(bill, file)).getMessage();
        assertTrue(message.matches(".*: line \\d+: .*(2026-11-24|24.11.2026|1124100000).* not of 2026-11-25.*"), message);
        assertEquals(3, read(sample.bill(home, null), file).size());
    }

    /** A damaged bill is refused with its name, or each of its undamaged rows is read. One with totals has them all. */
    @ParameterizedTest
    @EnumSource
    void shouldLoseNoRowWithoutAMessage(final Sample sample) throws IOException {
        final int count = 5;
        int refused = 0;
        for (int round = 0; round < Campaign.size(40, 400); round++) {
            final String text = damaged(sample.text(seed + round, count));
            final Path file = Files.writeString(home.resolve("bill"), text, sample.charset());
            final List<BillRow> rows = new ArrayList<>();
            try {
                final BillTotals totals = BillContract.read(sample.bill(home, null), file, rows);
                final Set<String> lines = text.lines().collect(Collectors.toSet());
                final long whole = sample.movements(seed + round, count).filter(row -> lines.contains(sample.line(row))).count();
                assertTrue(
                    totals.rows() + totals.ignored()
                        >= (sample.hasTotals() && sample != Sample.ALIPAY_ACCOUNT && sample != Sample.CAMT054 ? count : whole),
                    text);
                assertEquals(rows.size(), totals.rows(), text);
            } catch (final BadInputException e) {
                refused++;
                assertTrue(e.getMessage().startsWith(file.toString()) && e.getMessage().length() < 1_100, e::getMessage);
            } catch (final RuntimeException e) {
                throw new AssertionError(text, e);
            }
        }
        assertTrue(refused > 0);
    }

    @Test
    void shouldReadAWorkbookOrRefuseItsDamagedParts() throws IOException {
        final Path file = home.resolve("bill.xlsx");
        int refused = 0;
        for (int round = 0; round < Campaign.size(20, 300); round++) {
            final int count = random.nextInt(1, 9);
            Sample.writeWorkbook(file, seed + round, count);
            assertEquals(Sample.MAPPED.movements(seed + round, count).toList(), read(Sample.MAPPED.bill(home, Sample.DAY), file));
            try (FileSystem zip = FileSystems.newFileSystem(file)) {
                final Path part = zip.getPath("xl",
                    any(List.of("workbook.xml", "styles.xml", "sharedStrings.xml", "worksheets/sheet1.xml")));
                Files.writeString(part, damaged(Files.readString(part)));
            }
            try {
                assertEquals(count, read(Sample.MAPPED.bill(home, null), file).size());
            } catch (final BadInputException e) {
                refused++;
                assertTrue(e.getMessage().startsWith(file.toString()), e::getMessage);
            }
        }
        assertTrue(refused > 0);
    }

    @Test
    void shouldReadOrRefuseDamagedMaps() throws IOException {
        final String map = """
            charset = GBK, delimiter = ";", skip-records = 0, decimals = 2, decimal-mark = comma, optional = [fee]
            columns { merchant-no = [order, no], amount = amount, fee = ${columns.amount}, kind = memo }
            kinds { "*" = payment }
            footers { Total = total }
            """;
        final Path bill = Files.writeString(home.resolve("bill"), "order;amount;memo\nA;1,00;tea\nTotal;1,00;\n");
        int accepted = 0;
        for (int round = 0; round < Campaign.size(60, 1_000); round++) {
            final String text = round == 0 ? map : damaged(map);
            try {
                accepted += read(new BillChoice(BillFormat.CSV, Files.writeString(home.resolve("map"), text), null).bill("EUR"), bill)
                    .size();
            } catch (final BadInputException e) {
                assertTrue(e.getMessage().startsWith(home.toString()), e::getMessage);
            } catch (final RuntimeException e) {
                throw new AssertionError(text, e);
            }
        }
        assertTrue(accepted > 0);
    }

    private byte[] saved(final String text, final Charset charset) throws IOException {
        final String lines = text.replace("\n", any(List.of("\n", "\r\n", "\r", "\r\n\r\n")));
        final byte[] bytes = any(List.of(lines.getBytes(charset), lines.strip().getBytes(charset),
            ("\uFEFF" + lines).getBytes(StandardCharsets.UTF_8), lines.getBytes(StandardCharsets.UTF_16),
            ("\uFEFF" + lines).getBytes(StandardCharsets.UTF_16LE)));
        return any(List.of(bytes, Archives.gzip(bytes), Archives.zip(bytes, BillWriter.GBK, "账单/", "__MACOSX/._账单", "账单/账单")));
    }

    private String damaged(final String whole) {
        final StringBuilder text = new StringBuilder(whole);
        for (int changes = 1 + random.nextInt(2); changes > 0 && !text.isEmpty(); changes--) {
            final int at = random.nextInt(text.length());
            final int end = Math.min(text.length(), at + 1 + random.nextInt(1 << random.nextInt(9)));
            final int line = text.lastIndexOf("\n", at) + 1;
            switch (random.nextInt(6)) {
                case 0 -> text.setLength(at);
                case 1 -> text.delete(at, end);
                case 2 -> text.insert(at, text.substring(at, end));
                case 3 -> text.insert(line, any(NOISE));
                case 4 -> text.replace(at, at + 1, any(NOISE));
                default -> text.insert(at, any(NOISE));
            }
        }
        return text.toString();
    }

    private <T> T any(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<Sample.Movement> read(final Bill bill, final Path file) throws IOException {
        final List<BillRow> rows = new ArrayList<>();
        BillContract.read(bill, file, rows);
        return rows.stream().map(Sample.Movement::of).toList();
    }
}
