package io.suanpan.backoffice.audit;

import io.suanpan.backoffice.postings.BalanceChain;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournaledParameters;

/**
 * Proves a live state from the journal. It replays the journal from genesis, or from an earlier state, to the sequence
 * of the live state. It adds up the postings separately, and compares all three results account by account. Only one
 * ledger is in memory at a time: of the replay it keeps eight words per account while it loads the live state. If
 * something differs, it replays once more to find the posting. For one use, on one thread.
 */
public final class JournalAudit {
    private final JournalFiles files;
    private final StateSource from;
    private final StateSource live;
    private final JournalProgress progress;
    private final LedgerContext context;

    /**
     * Creates an audit.
     *
     * @param files    files of the journal
     * @param from     state at the start of the replay; null = the beginning of the journal
     * @param live     state to prove
     * @param progress receives each entry
     */
    public JournalAudit(final JournalFiles files, final StateSource from, final StateSource live, final JournalProgress progress) {
        this.files = files;
        this.from = from;
        this.live = live;
        this.progress = progress;
        context = LedgerContext.of(JournaledParameters.read(files));
    }

    /**
     * Runs the audit.
     *
     * @throws AuditFailedException if one of the states is unavailable
     */
    public AuditReport run() {
        final Replayed replayed = replay();
        if (replayed.states == null) {
            return replayed.report;
        }
        final Finding finding = compare(replayed);
        return finding == null || finding.accountId() == 0 ? replayed.report.with(finding)
            : replayed.report.with(finding.causedBy(cause(finding.accountId())));
    }

    /**
     * Result of a replay.
     *
     * @param report report with the faults that the replay itself shows
     * @param states accounts after the replay; null = the replay did not reach the live state's sequence
     * @param unlike balances that the postings give for the first account where the ledger has others; null = none
     */
    private record Replayed(AuditReport report, AccountStates states, Balances unlike) {}

    private Replayed replay() {
        final Links links = new Links();
        final JournalReplay replay = new JournalReplay(files, context, posting -> links.chain.follow(posting));
        final Ledger ledger = replay.ledger();
        links.begin(ledger, from);
        final long start = ledger.sequence();
        final Finding hindrance = replay.to(live.sequence(), progress);
        if (hindrance != null) {
            return new Replayed(report(replay, start, hindrance), null, null);
        }
        final Balances unlike = links.end(ledger);
        return new Replayed(report(replay, start, new BookChecks(ledger).run()), new AccountStates(ledger), unlike);
    }

    private AuditReport report(final JournalReplay replay, final long start, final Finding finding) {
        final Ledger ledger = replay.ledger();
        return new AuditReport(from == null ? "genesis" : from.name(), live.name(), start, ledger.sequence(), ledger.accounts(),
            replay.postings(), ledger.holds(), ledger.digest(), finding);
    }

    private Finding compare(final Replayed replayed) {
        final Ledger ledger = loadLive();
        final Finding difference = new StateComparison(replayed.states, replayed.unlike).run(ledger);
        if (difference != null) {
            return difference;
        }
        final AuditReport report = replayed.report;
        if (report.finding() == null && report.digest() != ledger.digest()) {
            return Finding.of("all accounts are equal, but other parts of the state differ: the digest after sequence "
                + report.sequence() + " is " + Long.toHexString(report.digest()) + ", that of the live state is "
                + Long.toHexString(ledger.digest()));
        }
        return report.finding();
    }

    private Ledger loadLive() {
        final Ledger ledger = new Ledger(context);
        live.load(ledger);
        return ledger;
    }

    private NamedPosting cause(final long accountId) {
        final CauseSearch search = new CauseSearch(accountId);
        search.remember(loadLive());
        final JournalReplay replay = new JournalReplay(files, context, search::onPosting);
        if (from != null) {
            from.load(replay.ledger());
        }
        search.start(replay.ledger());
        replay.to(live.sequence(), progress);
        return search.found();
    }

    /** Connection between the chain of balances and the ledger, which need each other. */
    private static final class Links {
        private BalanceChain chain;

        void begin(final Ledger ledger, final StateSource from) {
            final AccountWalk lookup = new AccountWalk(ledger);
            chain = new BalanceChain(id -> lookup.find(id) ? lookup.ordinal() : 0);
            if (from != null) {
                from.load(ledger);
                final AccountWalk walk = new AccountWalk(ledger);
                while (walk.next()) {
                    chain.start(walk);
                }
            }
        }

        /** Returns the chain's balances of the first account where the ledger has others, and releases the chain. */
        Balances end(final Ledger ledger) {
            final AccountWalk walk = new AccountWalk(ledger);
            Balances unlike = null;
            while (unlike == null && walk.next()) {
                final Balances sum = chain.balances(walk.ordinal(), walk.id());
                unlike = sum.equals(walk.balances()) ? null : sum;
            }
            chain = null;
            return unlike;
        }
    }
}
