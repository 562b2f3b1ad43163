package io.suanpan.backoffice.settle.plan;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.MapSettings;
import io.suanpan.input.file.StatedCharset;
import io.suanpan.input.file.TableForm;
import io.suanpan.input.file.Words;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Form of the bank's answers in a table.
 *
 * @param columns names in the file, by their meaning
 * @param words   the bank's own statuses, which come before the usual ones
 */
public record AnswerMap(TableForm table, Map<String, String> columns, Words<Word> words, boolean hasMinorUnits) {
    private static final List<String> COLUMNS = List.of("payout-id", "status", "amount", "currency", "reason");
    private static final Words<Word> USUAL = new Words<>("statuses", Stream.of(Word.values())
        .flatMap(word -> Stream.of(word.usual.split(" ", -1)).map(text -> Map.entry(text, word)))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));

    /** Meaning of a status. */
    public enum Word {
        ACCEPTED("accepted 已受理 受理成功"),
        PAID("paid success 成功 交易成功 支付成功 处理成功"),
        REJECTED("rejected failed 失败 交易失败 支付失败 处理失败"),
        RETURNED("returned 退票 退汇 已退票 已退汇"),
        PENDING("pending 处理中 银行处理中");

        private final String usual;

        Word(final String usual) {
            this.usual = usual;
        }
    }

    static AnswerMap of(final Charset charset, final AmountForm amounts) {
        return new AnswerMap(TableForm.of(new StatedCharset(charset, "bank.answers-charset"), amounts), Map.of(), USUAL, false);
    }

    static AnswerMap of(final MapSettings map) {
        if (map.has("columns")) {
            map.allow("columns", COLUMNS);
        }
        return new AnswerMap(TableForm.of(map, "columns", "statuses", "unit"),
            COLUMNS.stream().filter(what -> map.has("columns." + what))
                .collect(Collectors.toMap(what -> what, what -> map.text("columns." + what, ""))),
            map.words("statuses", Word.class), map.choice("unit", "major", "minor").equals("minor"));
    }

    public String column(final String what) {
        return columns.getOrDefault(what, what.replace('-', '_'));
    }

    public List<String> required() {
        return Stream.concat(Stream.of("payout-id", "status"), columns.keySet().stream()).map(this::column).distinct().toList();
    }

    public Word status(final Cells cells, final int column) {
        final Word own = words.find(cells.text(column));
        return own != null ? own : USUAL.of(cells, column);
    }
}
