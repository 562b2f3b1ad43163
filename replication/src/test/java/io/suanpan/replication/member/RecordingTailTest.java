package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recordings whose last write has reached the disk in part, and recordings with damage that looks similar. */
class RecordingTailTest {
    private static final int FRAME_BYTES = 1_408;
    private static final int SYNCED = 10 * FRAME_BYTES;
    private static final int SECTOR_BYTES = 512;

    @TempDir
    private Path archive;

    private static byte[] frames(final int count) {
        final byte[] bytes = new byte[BitUtil.align(count * FRAME_BYTES, 1 << 16)];
        Arrays.fill(bytes, 0, count * FRAME_BYTES, (byte) 7);
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, FRAME_BYTES - DataHeaderFlyweight.HEADER_LENGTH);
        for (int at = 0; at < count * FRAME_BYTES; at += FRAME_BYTES) {
            new DataHeaderFlyweight(new UnsafeBuffer(bytes, at, FRAME_BYTES)).termOffset(at).sessionId((int) checksum.getValue())
                .frameLength(FRAME_BYTES).headerType(HeaderFlyweight.HDR_TYPE_DATA);
        }
        return bytes;
    }

    /** Loses the unsynced bytes of a sector, and returns the position of the first frame that it touches. */
    private static int lose(final byte[] bytes, final int unsyncedSector) {
        final int sector = (SYNCED / SECTOR_BYTES + unsyncedSector) * SECTOR_BYTES;
        Arrays.fill(bytes, Math.max(SYNCED, sector), sector + SECTOR_BYTES, (byte) 0);
        return Math.max(SYNCED, sector) / FRAME_BYTES * FRAME_BYTES;
    }

    private RecordingTail tail(final byte[] bytes, final long neededPosition) throws IOException {
        Files.write(archive.resolve("0-0.rec"), bytes);
        return new RecordingTail(archive, 0, () -> neededPosition);
    }

    private void requireKept(final byte[] bytes, final int end) throws IOException {
        assertArrayEquals(Arrays.copyOf(Arrays.copyOf(bytes, end), bytes.length), Files.readAllBytes(archive.resolve("0-0.rec")));
    }

    @Test
    void shouldEndAtTheFirstIncompleteFrameWhicheverSectorsAreLost() throws IOException {
        final int sectors = 6;
        for (int lost = 0; lost < 1 << sectors; lost++) {
            final byte[] bytes = frames(12);
            int end = 12 * FRAME_BYTES;
            for (int sector = 0; sector < sectors; sector++) {
                end = (lost & 1 << sector) == 0 ? end : Math.min(end, lose(bytes, sector));
            }
            final RecordingTail tail = tail(bytes, SYNCED);
            assertEquals(end, tail.end(0, false), "lost sectors: " + Integer.toBinaryString(lost));
            assertEquals(!Arrays.equals(bytes, Files.readAllBytes(archive.resolve("0-0.rec"))), tail.wasCut());
            requireKept(bytes, end);
        }
    }

    @Test
    void shouldRefuseAGapInWhatTheNodeHasApplied() throws IOException {
        final byte[] bytes = frames(12);
        final RecordingTail tail = tail(bytes, lose(bytes, 1) + FRAME_BYTES);
        assertThrows(DamagedRecordingException.class, () -> tail.end(0, false));
        requireKept(bytes, bytes.length);
    }

    @Test
    void shouldRefuseAGapBeforeTheLastWriteUnlessNothingWasSynced() throws IOException {
        final byte[] bytes = frames(11 + RecordingTail.WRITE_BYTES / FRAME_BYTES);
        final RecordingTail tail = tail(bytes, lose(bytes, 0));
        assertThrows(DamagedRecordingException.class, () -> tail.end(0, false));
        requireKept(bytes, bytes.length);
        assertEquals(SYNCED, tail.end(0, true));
        requireKept(bytes, SYNCED);
    }

    @Test
    void shouldLeaveAFlippedBitToTheReplay() throws IOException {
        final byte[] bytes = frames(11);
        bytes[SYNCED + 100]++;
        assertEquals(11 * FRAME_BYTES, tail(bytes, 0).end(0, false));
    }

    @Test
    void shouldFinishATruncation() throws IOException {
        final byte[] bytes = frames(12);
        final Path later = Files.write(archive.resolve("0-" + bytes.length + ".rec"), bytes);
        tail(bytes, SYNCED).clearBehind(SYNCED);
        requireKept(bytes, SYNCED);
        assertFalse(Files.exists(later));
    }
}
