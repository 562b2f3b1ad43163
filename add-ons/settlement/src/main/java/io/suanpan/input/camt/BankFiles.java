package io.suanpan.input.camt;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.InputLimits;
import io.suanpan.input.file.MapSettings;
import io.suanpan.input.file.StatedCharset;
import io.suanpan.input.file.TableForm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reader of a bank's statements in camt.053, camt.054 or MT940, which it tells apart by their content. An archive can have several.
 *
 * @param charset  that of MT940
 * @param balances the bank's own codes of balances, with the standard ones that they stand for
 */
public record BankFiles(StatedCharset charset, Map<String, String> balances) {
    /** Reader without a map. */
    public static final BankFiles USUAL = new BankFiles(StatedCharset.ofMap(StandardCharsets.UTF_8), CamtFile.USUAL_BALANCES);

    private enum Balance {
        OPENING, CLOSING
    }

    /** Reads a map, which may also have some other settings. */
    public static BankFiles of(final MapSettings map, final String... others) {
        map.allow("", Stream.concat(Stream.of("charset", "balances"), Stream.of(others)).toList());
        final Map<String, String> balances = new HashMap<>(map.has("balances") ? Map.of() : USUAL.balances);
        map.words("balances", Balance.class).meanings()
            .forEach((code, meaning) -> balances.put(code, meaning == Balance.OPENING ? "OPBD" : "CLBD"));
        return new BankFiles(StatedCharset.ofMap(map.charset("charset")), balances);
    }

    /** Reader without a map of its own, for files that come in place of a bank's table. */
    public static BankFiles like(final TableForm table) {
        return new BankFiles(table.stated(), USUAL.balances);
    }

    /** Returns true if a file begins like one of these formats. */
    public static boolean isOne(final Path file) throws IOException {
        final String start = InputFile.start(USUAL.parts(file).get(0));
        return Mt940File.isOne(start) || (start.startsWith("<") && start.contains("BkToCstmr"));
    }

    /** Opens the first part of a file. The caller must close it. */
    public InputFile open(final Path file) throws IOException {
        return open(parts(file).get(0));
    }

    /**
     * Reads a file: plain, or in an archive.
     *
     * @param entries receives each movement. They are verified only when this method returns
     * @return its statements, at least one
     * @throws BadInputException if the file is not valid, or contradicts itself
     */
    public List<BankStatement> read(final Path file, final Consumer<BankEntry> entries) throws IOException {
        try (InputFile first = open(file)) {
            return read(file, first, entries);
        }
    }

    /** The same, after {@link #open(Path)}. */
    public List<BankStatement> read(final Path file, final InputFile first, final Consumer<BankEntry> entries) throws IOException {
        final List<BankStatement> statements = new ArrayList<>(readPart(first, entries));
        for (final InputFile.Part part : parts(file).stream().skip(1).toList()) {
            try (InputFile text = open(part)) {
                statements.addAll(readPart(text, entries));
            }
            if (statements.size() > InputLimits.XML_NAMES) {
                throw new BadInputException(file + ": is beyond the limit of " + InputLimits.XML_NAMES + " statements; unpack it first");
            }
        }
        if (statements.stream().map(BankStatement::hasBalances).distinct().count() > 1) {
            throw new BadInputException(file + ": has statements and notifications, which repeat each other; keep one kind");
        }
        return statements;
    }

    private List<InputFile.Part> parts(final Path file) throws IOException {
        final List<InputFile.Part> parts = InputFile.parts(file, charset.charset(), "(?i)\\.(xml|c5[34]|sta|swi|(mt)?940)$");
        return parts.get(0).entry() != null ? parts : InputFile.parts(file, charset.charset(), "(?i)(?<!\\.pdf)$");
    }

    /** A pipe can be opened only once. */
    private InputFile open(final InputFile.Part part) throws IOException {
        return FileLookup.isRegularFile(part.file()) && Mt940File.isOne(InputFile.start(part))
            ? TableForm.of(charset, AmountForm.COMMA).open(part) : InputFile.openXml(part);
    }

    private List<BankStatement> readPart(final InputFile text, final Consumer<BankEntry> entries) throws IOException {
        return Mt940File.isOne(text.peek().stripLeading()) ? new Mt940File(text, entries).read() : CamtFile.read(text, balances, entries);
    }
}
