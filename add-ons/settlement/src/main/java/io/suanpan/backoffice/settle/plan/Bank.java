package io.suanpan.backoffice.settle.plan;

import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Bank that makes the payouts.
 *
 * @param payer        holder of the account that pays; null in CSV, which does not name it
 * @param paidStatuses statuses of {@code pain.002} that mean that the money has left
 * @param map          form of its own table of payouts; null = none
 * @param sepa         null = the rules of SEPA do not apply
 * @param waitDays     business days after a rejection on which it can still pay another copy of the file
 * @param hasShortIds  whether its files name a payout by the short id
 */
public record Bank(Format format, Party payer, SortedSet<String> paidStatuses, AnswerMap answers, PayoutMap map, Sepa sepa, int waitDays,
    SortedSet<CheckDigits> checkDigits, boolean hasShortIds) {
    /** Format of the file with the payouts. */
    public enum Format {
        CSV("csv"), PAIN_03("pain.001.001.03"), PAIN_09("pain.001.001.09");

        public final String text;

        Format(final String text) {
            this.text = text;
        }

        /** Null = the text is no format. */
        static Format parse(final String text) {
            return text.equals("pain.001") ? PAIN_09
                : Stream.of(values()).filter(format -> format.text.equals(text)).findAny().orElse(null);
        }

    }

    public String extension() {
        return format != Format.CSV ? ".xml" : map != null && map.isWorkbook() ? ".xlsx" : ".csv";
    }
}
