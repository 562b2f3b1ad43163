package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.stored.Effect;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Result of one file of the bank, for people and as JSON. */
public final class AnswerReport {
    private final Path file;
    private final long[] effects;
    private final Problems problems;
    private final Path list;
    private final List<LocalDate> paidOut;

    AnswerReport(final Path file, final long[] effects, final Problems problems, final Path list, final List<LocalDate> paidOut) {
        this.file = file;
        this.effects = effects;
        this.problems = problems;
        this.list = list;
        this.paidOut = paidOut;
    }

    /** Number of payouts that this call has captured. */
    public long paid() {
        return effects[Effect.PAID.ordinal()];
    }

    /** Number of payouts that this call has given back to their merchants. */
    public long givenBack() {
        return effects[Effect.GIVEN_BACK.ordinal()];
    }

    /** Number of reported statuses that have ended nothing yet. */
    public long pending() {
        return effects[Effect.PENDING.ordinal()];
    }

    /** Number of answers that an operator must look at. */
    public long problems() {
        return problems.count();
    }

    /** Prints the report for people. */
    public void print(final PrintWriter out) {
        out.println(file + ": " + Stream.of(Effect.values()).filter(effect -> effects[effect.ordinal()] > 0 || effect == Effect.PAID)
            .map(effect -> String.format(Locale.ROOT, "%,d %s", effects[effect.ordinal()], effect.member().replace('_', ' ')))
            .collect(Collectors.joining(", ")));
        paidOut.forEach(date -> out.println("book date " + date + ": the bank has answered all payouts"));
        if (problems() > 0) {
            out.printf(Locale.ROOT, "problems: %,d, all in %s%n", problems(), list);
            problems.first().forEach(problem -> out.println("  " + problem));
        }
        out.flush();
    }

    /** The report as a JSON object without a line break. */
    public String json() {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("file").escaped(file.toString());
        for (final Effect effect : Effect.values()) {
            json.name(effect.member()).plain(effects[effect.ordinal()]);
        }
        json.name("problems").plain(problems()).name("first_problems").startArray();
        problems.first().forEach(json::escaped);
        json.endArray().name("paid_out").startArray();
        paidOut.forEach(date -> json.text(date.toString()));
        return json.endArray().endObject().toString();
    }
}
