package io.suanpan.node.nights;

import io.suanpan.engine.acts.Night;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.http.Meter;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Metrics of the nights. They count in book dates, so they also rise when nobody runs a night any more. All are 0 before the first. */
final class NightMeters {
    private static final double DAY_S = 86_400;
    private static final List<NightStep> STEPS = List.of(NightStep.RECONCILED, NightStep.SETTLED, NightStep.PAID_OUT, NightStep.PROVED);

    private NightMeters() {}

    static List<Meter> of(final Supplier<List<Night>> nights, final IntSupplier bookDate) {
        return List.of(
            Meter.gauges("suanpan_night_behind_seconds", "Age of the oldest closed book date that lacks a step; 0 = none does.",
                samples -> STEPS.forEach(step -> samples.add(DAY_S * behind(nights.get(), step, bookDate.getAsInt()), step.text())),
                "step"),
            Meter.gauges("suanpan_night_stopped", "Book dates at which a step needs an operator.",
                samples -> Stream.concat(STEPS.stream(), Stream.of(NightStep.DIFFERENCES))
                    .forEach(step -> samples.add((double) stopped(nights.get(), step), step.text())),
                "step"),
            Meter.gauge("suanpan_open_differences", "Breaks between the books and the channels' bills that are open.",
                () -> (double) nights.get().stream().mapToLong(night -> night.note(NightStep.DIFFERENCES).count()).sum()),
            Meter.gauge("suanpan_oldest_difference_seconds", "Age of the oldest open break; 0 = there is none.",
                () -> nights.get().stream().filter(night -> night.note(NightStep.DIFFERENCES).count() > 0).findFirst()
                    .map(night -> DAY_S * (bookDate.getAsInt() - night.bookDate())).orElse(0.0)));
    }

    /** A step that the newest night does not have in its plan is not expected of later dates either. */
    private static int behind(final List<Night> nights, final NightStep step, final int bookDate) {
        for (final Night night : nights) {
            if (night.note(step).state().isOpen()) {
                return bookDate - night.bookDate();
            }
        }
        final Night newest = nights.isEmpty() ? null : nights.get(nights.size() - 1);
        return newest == null || newest.note(step).state() == State.OFF ? 0 : Math.max(0, bookDate - newest.bookDate() - 1);
    }

    private static long stopped(final List<Night> nights, final NightStep step) {
        return nights.stream().filter(night -> night.note(step).state() == State.STOPPED).count();
    }
}
