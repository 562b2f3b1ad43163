package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.Boot;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.replication.recording.RecordedLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restart of a member that died during a write to its log, or just after one. */
@Tag(Campaign.LONG)
class HalfWrittenLogTest {
    private static final int PAGE_BYTES = 4_096;
    private static final int MOST_MESSAGES = 500;
    /** Aeron reads a recording in such pieces. */
    private static final int PIECE_BYTES = 1 << 20;

    @TempDir
    private Path directory;
    private long nextId = 1;

    private static Command open(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private void transfer(final PlainClient client) {
        transfer(client, 1);
    }

    private void transfer(final PlainClient client, final int count) {
        client.ask(Stream.generate(() -> Command.of(Operation.TRANSFER).id(nextId++).debitAccountId(1).creditAccountId(2).amount(1)
            .ledger(156).code(1).build()).limit(count).toList());
    }

    /** The release names nothing but its id and the hold, so that its frame ends with zeros. */
    private void hold(final PlainClient client) {
        final long hold = nextId++;
        client.ask(List.of(Command.of(Operation.HOLD).id(hold).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1).build()));
        client.ask(List.of(Command.of(Operation.RELEASE).id(nextId++).reference(Id128.of(hold)).build()));
    }

    /** Current file of the log, as a crash would leave it, without a recorded end. */
    private Path crashed() {
        final Path from = directory.resolve("member-0");
        final Path to = directory.resolve("crashed/member-0");
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return to.resolve(MemberParts.ARCHIVE).resolve("0-0.rec");
    }

    private record LastFragment(int offset, ByteBuffer bytes) {
        static LastFragment of(final Path log) throws IOException {
            final ByteBuffer all = ByteBuffer.allocate(2 * PIECE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.READ)) {
                channel.read(all, 0);
            }
            int offset = 0;
            int last = 0;
            while (all.getInt(offset) > 0) {
                last = offset;
                offset += all.getInt(offset) + 31 & ~31;
            }
            return new LastFragment(last, all.slice(last, offset - last));
        }

        int end() {
            return offset + bytes.capacity();
        }

        /** Whether it goes over the end of a page, and has nothing but zeros in the next. */
        boolean endsLikeNothing() {
            final int page = PAGE_BYTES - offset % PAGE_BYTES;
            if (page >= bytes.capacity()) {
                return false;
            }
            for (int i = page; i < bytes.capacity(); i++) {
                if (bytes.get(i) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    private void startCrashed(final LedgerProgress.Reading before) {
        try (ClusterRig rig = new ClusterRig(directory.resolve("crashed"), 1).startAll();
            PlainClient client = new PlainClient(rig.addresses())) {
            final LedgerProgress.Reading after = rig.awaitEqual(before.sequence());
            assertEquals(List.of(before.sequence(), before.digest()), List.of(after.sequence(), after.digest()));
            transfer(client);
            rig.awaitEqual(before.sequence() + 1);
            assertEquals(List.of(), rig.faults());
        }
    }

    @Test
    void shouldCutOffAWriteThatWasLeftHalfDone() throws IOException {
        final LedgerProgress.Reading before;
        final Path log;
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2)));
            transfer(client);
            before = rig.awaitEqual(3);
            log = crashed();
        }
        final LastFragment last = LastFragment.of(log);
        final ByteBuffer half = ByteBuffer.allocate(64).put(0, last.bytes, 0, 64).order(ByteOrder.LITTLE_ENDIAN).putInt(0, 2 * PAGE_BYTES)
            .putInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, last.end());
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.write(half, last.end());
        }
        startCrashed(before);
    }

    /** The catalog has a new entry that its header does not count, and the list of terms has grown without its bytes. */
    @Test
    void shouldForgetEntriesThatAeronHasNotSynced() throws IOException {
        final LedgerProgress.Reading before;
        final Path log;
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2)));
            before = rig.awaitEqual(2);
            log = crashed();
        }
        final Path catalog = log.resolveSibling(RecordedLog.CATALOG);
        final UnsafeBuffer entries = new UnsafeBuffer(Files.readAllBytes(catalog));
        final int first = CatalogHeaderDecoder.BLOCK_LENGTH;
        final int length = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH + entries.getInt(first);
        entries.putBytes(first + length, entries, first, length);
        new RecordingDescriptorEncoder().wrap(entries, first + length + RecordingDescriptorHeaderDecoder.BLOCK_LENGTH).recordingId(1);
        Files.write(catalog, entries.byteArray());
        final Path cluster = log.getParent().resolveSibling(MemberParts.CLUSTER);
        final long termBytes = Files.size(cluster.resolve(ClusterFiles.TERMS));
        Files.write(cluster.resolve(ClusterFiles.TERMS), new byte[128], StandardOpenOption.APPEND);
        final Path lock = cluster.resolve(DirectoryLock.FILE);
        Files.writeString(lock, Files.readString(lock).replace(Boot.id(), "an earlier boot"));
        new LogDirectory(cluster.getParent()).close();
        assertEquals(termBytes, Files.size(cluster.resolve(ClusterFiles.TERMS)));
        startCrashed(before);
    }

    @Test
    void shouldBeginAgainWithABlankCatalog() throws IOException {
        Files.write(Files.createDirectories(directory.resolve("member-0").resolve(MemberParts.ARCHIVE)).resolve(RecordedLog.CATALOG),
            new byte[PIECE_BYTES]);
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1)));
            assertEquals(1, rig.awaitEqual(1).sequence());
        }
    }

    @Test
    void shouldRefuseAMissingPageThatTheJournalKnows() throws IOException {
        final Path log;
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2)));
            transfer(client, 200);
            ClusterRig.await("the journal", () -> rig.member(0).journaled() >= 202);
            log = crashed();
        }
        try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.allocate(PAGE_BYTES), PAGE_BYTES);
        }
        try (LogDirectory files = new LogDirectory(directory.resolve("crashed/member-0"))) {
            assertThrows(DamagedRecordingException.class, () -> files.open(ClusterDurability.CLUSTER_DISK));
        }
    }

    /** The last whole message crosses the end of a piece. An incomplete one behind it is shorter than a page, but lies in two. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFindTheEndBehindTheFirstMebibyte(final boolean isHalfDone) throws IOException {
        final LedgerProgress.Reading before;
        final Path log;
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2)));
            final Path live = directory.resolve("member-0").resolve(MemberParts.ARCHIVE).resolve("0-0.rec");
            for (int left = PIECE_BYTES; left > 0; left = PIECE_BYTES - LastFragment.of(live).end()) {
                transfer(client, left > 8 * PAGE_BYTES ? 200 : left > 1_024 ? 3 : 9);
            }
            before = rig.awaitEqual(1 + nextId);
            log = crashed();
        }
        final LastFragment last = LastFragment.of(log);
        assertTrue(last.offset < PIECE_BYTES && last.end() > PIECE_BYTES, last.offset + " to " + last.end());
        if (isHalfDone) {
            final byte[] written = new byte[PAGE_BYTES - last.end() % PAGE_BYTES];
            Arrays.fill(written, (byte) 1);
            try (FileChannel channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.wrap(written).put(0, last.bytes, 0, DataHeaderFlyweight.HEADER_LENGTH)
                    .order(ByteOrder.LITTLE_ENDIAN).putInt(0, written.length + 32)
                    .putInt(DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET, last.end()), last.end());
            }
        }
        startCrashed(before);
    }

    /** Without a checksum nobody could detect that such a message is complete. */
    @Test
    void shouldKeepAWholeMessageThatEndsInAPageOfZeros() throws IOException {
        final LedgerProgress.Reading before;
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2)));
            final Path log = directory.resolve("member-0").resolve(MemberParts.ARCHIVE).resolve("0-0.rec");
            int messages = 0;
            do {
                hold(client);
                messages += 2;
            } while (messages < MOST_MESSAGES && !LastFragment.of(log).endsLikeNothing());
            assertTrue(messages < MOST_MESSAGES, "no message ended in a page of zeros");
            before = rig.awaitEqual(2L + messages);
            crashed();
        }
        startCrashed(before);
    }
}
