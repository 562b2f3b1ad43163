package io.suanpan.input.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.stream.Seeds;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decimal numbers and their value in minor units. */
class AmountFormTest {
    @ParameterizedTest
    @CsvSource({
        "0, 2, 0",
        "0.01, 2, 1",
        "1, 2, 100",
        "1.5, 2, 150",
        "12.34, 2, 1234",
        "-0.27000, 5, -27000",
        "-12.3, 2, -1230",
        "007, 0, 7",
        "45.0, 0, 45",
        "-.5, 2, -50",
        "+1, 2, 100",
        "92233720368547758.07, 2, 9223372036854775807",
        "9223372036854775807, 0, 9223372036854775807",
    })
    void shouldReadExactly(final String text, final int decimals, final long expected) {
        assertEquals(expected, AmountForm.PLAIN.parse(text, decimals));
    }

    /** The JDK's formats of numbers are the independent writer. */
    @Test
    void shouldReadWhatLocalesWriteAndNeverTheOtherForm() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(AmountFormTest.class));
        for (int i = 0; i < 500; i++) {
            final long minor = random.nextLong() >> random.nextInt(Long.SIZE);
            for (final String language : List.of("en-US", "de-CH", "de-DE", "fr-FR")) {
                final String text = String.format(Locale.forLanguageTag(language), "%,.2f", BigDecimal.valueOf(minor, 2));
                final boolean point = language.equals("en-US") || language.equals("de-CH");
                assertEquals(minor, (point ? AmountForm.POINT : AmountForm.COMMA).parse(text, 2), text);
                assertThrows(NumberFormatException.class, () -> (point ? AmountForm.COMMA : AmountForm.POINT).parse(text, 2), text);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {
        "\"\", 2, must be a plain decimal number",
        "-, 2, must be a plain decimal number",
        "., 2, must be a plain decimal number",
        "1., 2, must be a plain decimal number",
        "1.2.3, 2, must be a plain decimal number",
        "1e2, 2, must be a plain decimal number",
        "1E+27, 2, must be a plain decimal number",
        "\"1,000.00\", 2, must be a plain decimal number",
        "１, 2, must be a plain decimal number",
        "0x10, 2, must be a plain decimal number",
        "1.000, 2, must have at most 2 decimals",
        "1.001, 2, must have at most 2 decimals",
        "1.5, 0, must have at most 0 decimals",
        "92233720368547758.08, 2, is larger than 2^63-1 minor units",
        "92233720368547759, 2, is larger than 2^63-1 minor units",
        "99999999999999999999999999, 0, is larger than 2^63-1 minor units",
    })
    void shouldRefuse(final String text, final int decimals, final String expected) {
        assertEquals(expected, assertThrows(NumberFormatException.class, () -> AmountForm.PLAIN.parse(text, decimals)).getMessage());
    }
}
