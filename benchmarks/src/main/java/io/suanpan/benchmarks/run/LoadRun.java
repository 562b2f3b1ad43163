package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.report.Report;

/** Skeleton of the runs that give a target a load, and audit its books. For one use, by one thread. */
abstract class LoadRun {
    final RunSettings settings;
    final Progress progress;
    final Report report;
    final Audit audit;

    /** Prepares a run; {@link Audit} explains the last parameter. */
    LoadRun(final RunSettings settings, final Progress progress, final String scenario, final boolean hasOthers) {
        this.settings = settings;
        this.progress = progress;
        this.report = settings.report(scenario);
        this.audit = new Audit(report, settings.population(), hasOthers);
    }

    /** Opens the accounts of a target. */
    final Phases begin(final Target target) throws InterruptedException {
        final Phases phases = new Phases(settings, target, audit, progress);
        phases.openAccounts();
        return phases;
    }

    /** Adds the figures of one period, or of the search that the settings ask for. */
    final void measure(final Phases phases) throws InterruptedException {
        if (settings.search() == null) {
            report.putAll(phases.measure().figures());
        } else {
            phases.search(report);
        }
    }
}
