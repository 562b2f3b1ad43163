package io.suanpan.replication.member;

import io.aeron.archive.client.ArchiveException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Thrown when a recording of this machine's archive differs from what was written, because its disk or memory changed
 * it.
 */
public final class DamagedRecordingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final Pattern DAMAGE = Pattern.compile("(?:CRC checksum mismatch|unexpected end of recording) at position=(\\d+)"
        + ".*recordingId=(\\d+),.*segmentFile=(\\S+)", Pattern.DOTALL);

    DamagedRecordingException(final long recordingId, final String position, final Path file, final ArchiveException cause) {
        super("recording " + recordingId + " is damaged at position " + position + ", in " + file
            + ". Check the disk of this member. Then empty the member's directory and start it again: the other members send the whole"
            + " log. If they have purged a part of it, seed the directory from a backup. A standby or backup"
            + " begins again in an empty directory",
            cause);
    }

    /**
     * Detects whether an error of an archive means a damaged recording.
     *
     * @param error            the archive's error
     * @param archiveDirectory directory of the recordings
     * @return the damage with its place; null = another error
     */
    static DamagedRecordingException of(final Throwable error, final Path archiveDirectory) {
        if (error instanceof ArchiveException reported) {
            final Matcher damage = DAMAGE.matcher(reported.getMessage());
            if (damage.find()) {
                return new DamagedRecordingException(
                    Long.parseLong(damage.group(2)), damage.group(1), archiveDirectory.resolve(damage.group(3)), reported);
            }
        }
        return null;
    }
}
