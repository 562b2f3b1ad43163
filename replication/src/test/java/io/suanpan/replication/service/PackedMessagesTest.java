package io.suanpan.replication.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.IngressMessage;
import io.suanpan.replication.wire.MessageRefusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A packed message has the effect of its plain form, and all members judge a damaged one alike. */
class PackedMessagesTest {
    private static final UnsafeBuffer OPENINGS = Messages.packed(Messages.of(1, open(1), open(2), open(300)));

    private long now = 1_700_000_000_000_000_000L;

    /** Member that writes down what it journals. */
    private final class Member {
        private final List<UnsafeBuffer> journal = new ArrayList<>();
        private final CommandApplier applier;

        Member(final LedgerContext context) {
            applier = new CommandApplier(new Ledger(context), (frames, digestSequence, digest, bookDate, logPosition) -> {
                final UnsafeBuffer entry = new UnsafeBuffer(new byte[frames.bytes()]);
                frames.copyTo(entry, 0);
                journal.add(entry);
            }, new LedgerProgress());
        }

        Member() {
            this(new LedgerContext().accounts(100).transfers(100).holds(10));
        }

        List<UnsafeBuffer> send(final UnsafeBuffer message) {
            final Hearing hearing = new Hearing(Principal.ANYONE);
            applier.onMessage(message, 0, message.capacity(), now, 0, hearing);
            return hearing.take();
        }

        MessageRefusal refusal(final UnsafeBuffer message) {
            final UnsafeBuffer answer = send(message).get(0);
            return new EgressMessage().wrap(answer, 0, answer.capacity()).refusal();
        }
    }

    private static Command open(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    @Test
    void shouldAnswerAndJournalAsForPlainMessages() {
        final CommandStream stream = new CommandStream(Seeds.next(PackedMessagesTest.class));
        final Member plain = new Member(stream.world().context());
        final Member packed = new Member(stream.world().context());
        for (int id = 1; id <= 300; id++, now += 10_000_000) {
            final UnsafeBuffer message = Messages.of(id,
                stream.batches(id % 20 + 1).stream().map(batch -> batch.stream().map(Stamped::command).toList()).toList());
            assertEquals(plain.send(message), packed.send(Messages.packed(message)));
        }
        assertTrue(plain.journal.size() > 0);
        assertEquals(plain.journal, packed.journal);
    }

    /** The release 0a681893 refuses the kind, and can be a member under these rules. */
    @Test
    void shouldRefuseThemUnderOlderRules() {
        final Member member = new Member();
        member.applier.ledger().rules(RulesVersion.V2);
        assertEquals(MessageRefusal.MALFORMED, member.refusal(OPENINGS));
        assertEquals(List.of(), member.journal);
    }

    /** The memory of the member still has the missing bytes, from the whole message. */
    @Test
    void shouldRefuseEveryOtherLength() {
        final Member member = new Member();
        assertNull(member.refusal(OPENINGS));
        final UnsafeBuffer longer = new UnsafeBuffer(new byte[2 * IngressMessage.MAX_BYTES]);
        longer.putBytes(0, OPENINGS, 0, OPENINGS.capacity());
        for (int length = 0; length <= IngressMessage.bytes(4); length++) {
            if (length != OPENINGS.capacity()) {
                assertEquals(MessageRefusal.MALFORMED, member.refusal(new UnsafeBuffer(longer, 0, length)), length + " bytes");
            }
        }
        assertEquals(MessageRefusal.MALFORMED, member.refusal(longer));
        assertEquals(1, member.journal.size());
    }

    /** A member that has restarted has other bytes in its memory than the others. */
    @Test
    void shouldJudgeDamageWithoutTheBytesOfEarlierMessages() {
        final Random random = new Random(Seeds.next(PackedMessagesTest.class));
        final Member clean = new Member();
        final Member dirty = new Member();
        for (int i = 0; i < 2_000; i++) {
            final byte[] noise = new byte[IngressMessage.bytes(3)];
            random.nextBytes(noise);
            OPENINGS.getBytes(0, noise, 0, IngressMessage.HEADER_BYTES);
            assertEquals(MessageRefusal.MALFORMED, dirty.refusal(new UnsafeBuffer(noise)));
            final byte[] damaged = new byte[OPENINGS.capacity()];
            OPENINGS.getBytes(0, damaged);
            damaged[random.nextInt(IngressMessage.HEADER_BYTES, damaged.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            assertEquals(clean.send(new UnsafeBuffer(damaged)), dirty.send(new UnsafeBuffer(damaged)));
        }
        assertEquals(clean.journal, dirty.journal);
    }
}
