package io.suanpan.backoffice.audit;

/**
 * Result of an audit.
 *
 * @param from         start of the replay: genesis, or the name of a snapshot
 * @param against      name of the live state
 * @param fromSequence last command before the start
 * @param sequence     last command that was replayed
 * @param accounts     number of accounts after the replay
 * @param postings     number of postings that were added up
 * @param holds        number of live holds
 * @param digest       digest of the replayed state
 * @param finding      the first difference; null = none
 */
public record AuditReport(
    String from, String against, long fromSequence, long sequence, long accounts, long postings, long holds, long digest,
    Finding finding) {

    AuditReport with(final Finding named) {
        return new AuditReport(from, against, fromSequence, sequence, accounts, postings, holds, digest, named);
    }
}
