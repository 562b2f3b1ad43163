package io.suanpan.replication.upkeep;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Progress of the followers' logs, as the leader's consensus module knows it.
 *
 * @param positions ends of the logs of all members that are up, including the leader, by id
 * @param down      ids of members that were silent for too long or are not in the leader's term
 */
record Followers(Map<Integer, Long> positions, List<Integer> down) {
    private static final Logger LOG = LoggerFactory.getLogger(Followers.class);
    private static final int ATTEMPTS = 5;

    /**
     * Asks the consensus module, and again if the machine is too busy for an answer; null = there is no answer, or another
     * member is the leader.
     */
    static Followers ask(final UpkeptMember leader) {
        for (int attempt = 0; attempt < ATTEMPTS && !Thread.currentThread().isInterrupted(); attempt++) {
            final MembersQuery.Answer answer = answer(leader);
            if (answer != null) {
                return answer.leader() == leader.id() ? of(answer, leader.silenceNs()) : null;
            }
        }
        return null;
    }

    /** Asks the consensus module for the leader's id, which a service that has started from a snapshot lacks; -1 = unknown. */
    static int leader(final UpkeptMember member) {
        final MembersQuery.Answer answer = answer(member);
        return answer == null ? -1 : answer.leader();
    }

    /** Position that all members have reached that are up. */
    long slowest() {
        return positions.values().stream().mapToLong(Long::longValue).min().orElse(0);
    }

    /** Counts members as down that still lack a position, and have written nothing since an earlier answer. A hung disk looks like that. */
    Followers withoutStuck(final Followers earlier, final long position) {
        final Map<Integer, Long> moving = new HashMap<>(positions);
        final List<Integer> gone = new ArrayList<>(down);
        positions.forEach((id, end) -> {
            if (end < position && end.equals(earlier.positions.get(id))) {
                moving.remove(id);
                gone.add(id);
            }
        });
        return new Followers(moving, gone);
    }

    private static MembersQuery.Answer answer(final UpkeptMember leader) {
        try (Aeron aeron = leader.connect()) {
            return MembersQuery.ask(aeron);
        } catch (final AeronException e) {
            LOG.warn("The consensus module did not report the progress of the other members: {}", e.getMessage());
            return null;
        }
    }

    private static Followers of(final MembersQuery.Answer answer, final long silenceNs) {
        final long term = answer.members().stream().filter(member -> member.id() == answer.leader())
            .mapToLong(MembersQuery.Member::term).findAny().orElse(Aeron.NULL_VALUE);
        final Map<Integer, Long> positions = new HashMap<>();
        final List<Integer> down = new ArrayList<>();
        for (final MembersQuery.Member member : answer.members()) {
            // A member may lose a part of the log that is from an earlier term. So it counts only after it has joined this term.
            if (member.id() != answer.leader() && (member.silentNs() > silenceNs || member.term() != term)) {
                down.add(member.id());
            } else {
                positions.put(member.id(), member.position());
            }
        }
        return new Followers(positions, down);
    }
}
