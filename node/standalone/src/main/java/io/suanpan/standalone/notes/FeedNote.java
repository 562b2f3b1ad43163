package io.suanpan.standalone.notes;

import java.util.regex.Pattern;

/**
 * Progress of a feed.
 *
 * @param sequence   all events up to this command are delivered
 * @param completeMs all events up to this time are delivered: milliseconds since 1970
 * @param needsAfter a restart of the feed needs the journal after this sequence
 * @param refused    events that a webhook refuses, or that are set aside
 */
public record FeedNote(String name, long sequence, long completeMs, long needsAfter, int refused) {
    /** Form of the name of a feed. */
    public static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,241}");
}
