package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.stored.Effect;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Result of one file of the bank, for people and as JSON. */
public record AnswerReport(Path file, Map<Effect, Long> effects, Problems found, Path list, List<LocalDate> paidOut) {
    /** Number of payouts that this call has captured. */
    public long paid() {
        return count(Effect.PAID);
    }

    /** Number of payouts that this call has given back to their merchants. */
    public long givenBack() {
        return count(Effect.GIVEN_BACK);
    }

    /** Number of reported statuses that have ended nothing yet. */
    public long pending() {
        return count(Effect.PENDING);
    }

    /** Number of answers that an operator must look at. */
    public long problems() {
        return found.count();
    }

    /** Prints the report for people. */
    public void print(final PrintWriter out) {
        out.println(file + ": " + Stream.of(Effect.values()).filter(effect -> count(effect) > 0 || effect == Effect.PAID)
            .map(effect -> String.format(Locale.ROOT, "%,d %s", count(effect), effect.text().replace('_', ' ')))
            .collect(Collectors.joining(", ")));
        paidOut.forEach(date -> out.println("book date " + date + ": the bank has answered all payouts"));
        if (problems() > 0) {
            out.printf(Locale.ROOT, "problems: %,d, all in %s%n", problems(), list);
            found.first().forEach(problem -> out.println("  " + problem));
        }
        out.flush();
    }

    /** The report as a JSON object without a line break. */
    public String json() {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("file").escaped(file.toString());
        for (final Effect effect : Effect.values()) {
            json.name(effect.text()).plain(count(effect));
        }
        json.name("problems").plain(problems()).name("first_problems").startArray();
        found.first().forEach(json::escaped);
        json.endArray().name("paid_out").startArray();
        paidOut.forEach(date -> json.text(date.toString()));
        return json.endArray().endObject().toString();
    }

    private long count(final Effect effect) {
        return effects.getOrDefault(effect, 0L);
    }
}
