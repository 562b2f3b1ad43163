package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.LongStream;
import org.agrona.collections.LongHashSet;

/**
 * Publishes a plan's calendar and terms in the ledger, so that every node can calculate paydays. No payout depends on them. Each item is a
 * <em>notice</em>: a note on the {@link NoteAccount}. Its versions count from 0, and the last one that succeeded is valid. A book date adds
 * at most one version, and the id has room for more versions than there are dates. One thread.
 *
 * <pre>{@code
 * hi = 0x5E771F (24 bits) | version (24) | 8 (4) | kind (2) | block modulo 512 (9) | bit 62 of the subject
 * lo = binary 10 | bits 0 to 61 of the subject
 * }</pre>
 */
public record PlanPublisher(Books books, SettlementPlan plan) {
    private static final long PREFIX = 0x5E771F;
    private static final int BLOCKS = 512;

    /** Ledgers store the positions. */
    enum Kind {
        /** Number of plans in the end-of-day run. Its subject is the index of the plan that writes it, from 1. */
        PLAN,
        /** Of a control account and a block of 64 days: bits for the closed days, and for those on which the bank pays nothing. */
        CALENDAR,
        /** Of a merchant: reserve account, minimum, rate and days of the reserve, and cycle. */
        TERMS
    }

    private record Notice(Kind kind, long subject, long block, UUID data128, long data64, int data32) {
        UUID id(final int version) {
            return PlanPublisher.id(kind, subject, block, version);
        }
    }

    /**
     * Writes what has changed. Returns false if the control account takes no notice now; its settlement tells why.
     *
     * @param place index of the plan in the end-of-day run, from 1
     * @param cache file with hashes of the terms that the ledger has. It only saves reads
     */
    public boolean publish(final int place, final int plans, final LocalDate today, final Path cache) throws IOException {
        final Account control = books.accounts(plan.controlAccount()).get(0);
        if (control == null || control.has(Flag.CLOSED) || control.has(Flag.DEBIT_FROZEN)) {
            return false;
        }
        NoteAccount.open(books, plan);
        final List<Notice> notices = new ArrayList<>(List.of(new Notice(Kind.PLAN, place, 0, new UUID(0, 0), 0, plans)));
        final long reach = reachDays(plan.terms().stream().mapToInt(terms -> terms.cycle().number()).max().orElseThrow());
        for (long block = Math.max(0, today.toEpochDay() - reach) / Long.SIZE; block <= (today.toEpochDay() + reach) / Long.SIZE; block++) {
            notices.add(calendar(block));
        }
        write(notices);
        publishTerms(cache);
        return true;
    }

    static UUID id(final Kind kind, final long subject, final long block, final int version) {
        return Checkpoint.id(PREFIX, version, kind.ordinal() * BLOCKS + (int) (block % BLOCKS), subject);
    }

    /** Days before and after a date that decide the paydays of a cycle with a number. */
    static long reachDays(final int number) {
        return Long.SIZE + 2L * number;
    }

    private Notice calendar(final long block) {
        long closed = 0;
        long idle = 0;
        for (int bit = 0; bit < Long.SIZE; bit++) {
            final LocalDate day = LocalDate.ofEpochDay(block * Long.SIZE + bit);
            closed |= plan.calendar().atOrAfter(day).equals(day) ? 0 : 1L << bit;
            idle |= plan.workingDay(day).equals(day) ? 0 : 1L << bit;
        }
        return new Notice(Kind.CALENDAR, plan.controlAccount(), block, new UUID(closed, idle), 0, 0);
    }

    private void publishTerms(final Path cache) throws IOException {
        final LongHashSet known = new LongHashSet();
        for (final ByteBuffer old = ByteBuffer.wrap(FileLookup.exists(cache) ? Files.readAllBytes(cache) : new byte[0]); old.remaining()
            >= Long.BYTES;) {
            known.add(old.getLong());
        }
        try (MerchantList list = MerchantList.read(plan); WholeFile file = new WholeFile(cache)) {
            Files.deleteIfExists(cache); // it is wrong from the first notice on
            list.forEach(rows -> {
                final List<Notice> notices = rows.stream().filter(row -> row.fault() == null).map(PlanPublisher::terms).toList();
                final ByteBuffer hashes = ByteBuffer.allocate(notices.size() * Long.BYTES);
                write(notices.stream().filter(notice -> !known.contains(hash(notice))).toList());
                notices.forEach(notice -> hashes.putLong(hash(notice)));
                file.stream().write(hashes.array());
            });
            file.complete();
        }
    }

    private static Notice terms(final Merchant merchant) {
        final Terms terms = merchant.terms();
        return new Notice(Kind.TERMS, merchant.account(), 0, new UUID(merchant.reserveAccount(), terms.minimum()),
            terms.reservePpm() << Short.SIZE | terms.reserveDays(), terms.cycle().kind().ordinal() << Short.SIZE | terms.cycle().number());
    }

    /** A restore can have lost notices, so it changes all hashes. */
    private long hash(final Notice notice) {
        return LongStream
            .of(notice.subject, notice.data128.getMostSignificantBits(), notice.data128.getLeastSignificantBits(), notice.data64,
                notice.data32)
            .reduce(books.epochNs(), (hash, word) -> new SplittableRandom(hash + word).nextLong());
    }

    private void write(final List<Notice> notices) {
        final Set<Notice> valid = new HashSet<>();
        List<Notice> left = notices;
        for (int version = 0; !left.isEmpty(); version++) {
            left = write(left, version, valid);
        }
    }

    /** Returns the notices that already have this version. */
    private List<Notice> write(final List<Notice> notices, final int version, final Set<Notice> valid) {
        final Iterator<Transfer> records = books.records(notices.stream().map(notice -> notice.id(version)).toList()).iterator();
        final List<Notice> taken = new ArrayList<>();
        final List<Command> commands = new ArrayList<>();
        for (final Notice notice : notices) {
            final Transfer record = records.next();
            final boolean wasValid = valid.remove(notice);
            if (record.result() != Reason.NOT_FOUND) {
                taken.add(notice);
            } else if (!wasValid) {
                commands.add(NoteAccount.note(plan, notice.id(version))
                    .userData128(notice.data128).userData64(notice.data64).userData32(notice.data32));
            }
            if (record.result() == Reason.OK && record.debitAccountId() == plan.controlAccount()
                && record.userData128().equals(notice.data128)
                && record.userData64() == notice.data64 && record.userData32() == notice.data32) {
                valid.add(notice);
            }
        }
        books.require("a note with the terms, to account " + NoteAccount.account(plan.ledger()) + ",", commands);
        return taken;
    }
}
