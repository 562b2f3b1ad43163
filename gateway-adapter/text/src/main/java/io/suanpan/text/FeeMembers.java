package io.suanpan.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Rounding;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Members of one fee of a rule, or of one band. Allocates. A fault is an {@link IllegalArgumentException} that names its place. */
final class FeeMembers {
    private static final String ACCOUNT = "credit_account_id";
    private static final String CODE = "code";
    private static final String FIXED = "fixed";
    private static final String RATE = "rate_ppm";
    private static final String MIN = "min";
    private static final String MAX = "max";
    private static final String ROUNDING = "rounding";
    private static final String OF = "of";
    private static final String BANDS = "bands";
    private static final String FROM = "from";
    private static final String ON_TOP = "on_top";
    private static final String KEPT = "kept";
    private static final String COVERED_BY = "covered_by";
    private static final List<String> OF_FEE = List.of(ACCOUNT, CODE, FIXED, RATE, MIN, MAX, ROUNDING, OF, BANDS, ON_TOP, KEPT, COVERED_BY);
    private static final List<String> OF_BAND = List.of(FROM, FIXED, RATE, MIN, MAX);
    /** Largest values below 2^63-1. */
    private static final Map<String, Integer> MOST = Map.of(CODE, 0xFFFF, RATE, Fee.WHOLE_PPM, OF, Fee.MAX_FEES - 1);

    private final Map<String, Long> numbers = new HashMap<>();
    private final List<FeeBand> bands = new ArrayList<>();

    private FeeMembers() {}

    /** Reads fees up to the end of the array, whose start is the parser's current token. */
    static List<Fee> read(final JsonParser json) throws IOException {
        final List<Fee> fees = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            require(fees.size() < Fee.MAX_FEES, Field.FEES.type().rule());
            try {
                final FeeMembers fee = new FeeMembers().readObject(json, OF_FEE);
                require(fee.value(OF) <= fees.size(), OF + ": must be the number of an earlier fee");
                fees.add(new Fee(fee.needed(ACCOUNT), (int) fee.needed(CODE), fee.value(FIXED), (int) fee.value(RATE), fee.value(MIN),
                    fee.value(MAX), Rounding.ofNumber((int) fee.value(ROUNDING)), (int) fee.value(OF), fee.bands,
                    fee.value(ON_TOP) != 0, fee.value(KEPT) != 0, fee.value(COVERED_BY)));
            } catch (final IllegalArgumentException e) {
                throw new IllegalArgumentException("fee " + (fees.size() + 1) + ": " + e.getMessage(), e);
            }
        }
        require(fees.stream().mapToInt(fee -> 1 + fee.bands().size()).sum() <= Fee.MAX_LINES,
            "must be at most " + Fee.MAX_LINES + " with their bands");
        return fees;
    }

    /** Writes the member {@code fees}, without the members that are 0. */
    static void write(final List<Fee> fees, final JsonBytes out) {
        out.name(Field.FEES.text()).startArray();
        for (final Fee fee : fees) {
            out.startObject().name(ACCOUNT).plain(fee.creditAccountId()).name(CODE).plain(fee.code());
            writeTerms(fee.fixed(), fee.ratePpm(), fee.min(), fee.max(), out);
            out.name(ROUNDING).text(fee.rounding().text());
            unlessZero(OF, fee.of(), out);
            if (fee.onTop()) {
                out.name(ON_TOP).bool(true);
            }
            if (fee.kept()) {
                out.name(KEPT).bool(true);
            }
            unlessZero(COVERED_BY, fee.coveredBy(), out);
            if (!fee.bands().isEmpty()) {
                out.name(BANDS).startArray();
                for (final FeeBand band : fee.bands()) {
                    writeTerms(band.fixed(), band.ratePpm(), band.min(), band.max(), out.startObject().name(FROM).plain(band.from()));
                    out.endObject();
                }
                out.endArray();
            }
            out.endObject();
        }
        out.endArray();
    }

    private FeeMembers readObject(final JsonParser json, final List<String> allowed) throws IOException {
        require(json.currentToken() == JsonToken.START_OBJECT, "must be a JSON object");
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            require(allowed.contains(name), CommandMembers.shown(name) + ": unknown field");
            require(!numbers.containsKey(name), name + ": appears twice");
            json.nextToken();
            numbers.put(name, switch (name) {
                case BANDS -> readBands(json);
                case ROUNDING -> readRounding(json);
                case ON_TOP, KEPT -> readBoolean(json, name);
                default -> readNumber(json, name);
            });
        }
        return this;
    }

    private long readBands(final JsonParser json) throws IOException {
        require(json.currentToken() == JsonToken.START_ARRAY, BANDS + ": must be an array of objects");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            require(bands.size() < Fee.MAX_LINES - 1, BANDS + ": must be at most " + (Fee.MAX_LINES - 1));
            try {
                final FeeMembers band = new FeeMembers().readObject(json, OF_BAND);
                bands.add(new FeeBand(band.needed(FROM), band.value(FIXED), (int) band.value(RATE), band.value(MIN), band.value(MAX)));
            } catch (final IllegalArgumentException e) {
                throw new IllegalArgumentException("band " + (bands.size() + 1) + ": " + e.getMessage(), e);
            }
        }
        return bands.size();
    }

    private static long readRounding(final JsonParser json) throws IOException {
        final String text = json.getText();
        return Stream.of(Rounding.values()).filter(rounding -> rounding.text().equals(text)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException(ROUNDING + ": must be half_up, half_even, down or up")).number();
    }

    private static long readBoolean(final JsonParser json, final String name) {
        require(json.currentToken().isBoolean(), name + ": " + FieldType.IF_TRUE.rule());
        return json.currentToken() == JsonToken.VALUE_TRUE ? 1 : 0;
    }

    private static long readNumber(final JsonParser json, final String name) throws IOException {
        final UnsignedText number = new UnsignedText();
        final long most = MOST.containsKey(name) ? MOST.get(name) : Long.MAX_VALUE;
        require(number.decimal(json.getTextCharacters(), json.getTextOffset(), json.getTextLength()) && number.hi() == 0
            && Long.compareUnsigned(number.lo(), most) <= 0, name + ": must be an integer from 0 to " + most);
        return number.lo();
    }

    private long value(final String name) {
        return numbers.getOrDefault(name, 0L);
    }

    private long needed(final String name) {
        require(numbers.containsKey(name), name + ": is missing");
        return numbers.get(name);
    }

    private static void require(final boolean isKept, final String rule) {
        if (!isKept) {
            throw new IllegalArgumentException(rule);
        }
    }

    private static void writeTerms(final long fixed, final int ratePpm, final long min, final long max, final JsonBytes out) {
        unlessZero(FIXED, fixed, out);
        unlessZero(RATE, ratePpm, out);
        unlessZero(MIN, min, out);
        unlessZero(MAX, max, out);
    }

    static void unlessZero(final String name, final long value, final JsonBytes out) {
        if (value != 0) {
            out.name(name).plain(value);
        }
    }
}
