package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.roster.Roster.State;
import io.suanpan.node.roster.Standing.Place;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.settings.SettingsException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Takes the steps of a change in random orders. In each move, some machines can reach each other, and all others are killed or cut off.
 * A majority of them may answer a payment. Then one takes its turn or a step of the command, or the operator makes a mistake. No two
 * majorities may be apart, and each must have every answered payment.
 */
@Tag(Campaign.SCALED)
class AnyOrderTest {
    private static final List<MemberAddress> ADDRESSES = MemberAddress.local(7, 9_100);
    private static final int MOVES = 160;
    private static final int MOVES_FOR_A_MISTAKE = 15;
    private static final Pattern SEED_AGAIN = Pattern
        .compile("the new member (\\d) at \\S+ votes already\\. Empty its directory, seed it .*");

    private final List<Machine> machines = new ArrayList<>();
    private Random random;
    private List<MemberAddress> from;
    private List<MemberAddress> to;
    private List<Roster> running;
    private int[] followers;

    /** Files of a machine: its roster, what follows from its settings and its log, and whether it has every answered payment. */
    private record Machine(Roster stored, Roster settings, boolean hasAll) {
        /** Roster with which it runs; null = it refuses to start. */
        Roster started() {
            try {
                return Admission.atStart(stored, settings);
            } catch (final SettingsException e) {
                return null;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 012", "012, 013", "012, 01234", "01234, 01256"})
    void shouldNeverHaveTwoMajoritiesOrLoseAPayment(final String before, final String after) {
        final long seed = Seeds.next(AnyOrderTest.class);
        random = new Random(seed);
        from = list(before);
        to = list(after);
        for (int order = 0; order < Campaign.size(5, 100); order++) {
            begin();
            for (int move = 0; move == 0 || !isComplete(); move++) {
                assertTrue(move < 1_000 * MOVES, "the change never completes");
                move(false);
            }
        }
        for (int order = 0; order < Campaign.size(30, 200); order++) {
            begin();
            final int firstMistake = random.nextInt(MOVES);
            for (int move = 0; move < MOVES; move++) {
                move(move >= firstMistake && random.nextInt(MOVES_FOR_A_MISTAKE) == 0);
            }
        }
    }

    private boolean isComplete() {
        return running.stream().filter(one -> one.votes() && one.isComplete() && one.members().equals(to)).count() == to.size();
    }

    private static List<MemberAddress> list(final String machines) {
        return machines.chars().mapToObj(digit -> ADDRESSES.get(digit - '0')).toList();
    }

    private void begin() {
        machines.clear();
        for (final MemberAddress address : ADDRESSES) {
            final List<MemberAddress> list = from.contains(address) ? from : to;
            if (list.contains(address)) {
                final Roster roster = Roster.first(list.indexOf(address), list.equals(from) ? State.VOTER : State.SEEDED, random.nextLong(),
                    list, List.of());
                machines.add(new Machine(roster, roster, roster.votes()));
            }
        }
    }

    /** Sets of machines are bits. */
    private void move(final boolean isMistake) {
        running = machines.stream().map(Machine::started).toList();
        followers = IntStream.range(0, machines.size()).map(this::followers).toArray();
        final int all = (1 << machines.size()) - 1;
        final int holders = bits(index -> machines.get(index).hasAll());
        for (int one = 0; one < machines.size(); one++) {
            assertFalse(leads(one, all & ~holders), () -> "a majority lacks payments: " + machines);
            requireNoSecondMajority(one, all);
        }
        final int reach = switch (random.nextInt(3)) {
            case 0 -> all;
            case 1 -> bits(index -> to.contains(ADDRESSES.get(index)));
            default -> bits(index -> random.nextInt(4) > 0);
        };
        final int leader = random.nextInt(machines.size());
        final int joined = leads(leader, reach) ? followers[leader] & reach : 0;
        for (int index = 0; index < machines.size() && joined != 0; index++) {
            machines.set(index, new Machine(machines.get(index).stored(), machines.get(index).settings(), has(joined, index)));
        }
        final int actor = random.nextBoolean() ? leader : random.nextInt(machines.size());
        if (isMistake) {
            makeMistake(actor, joined != 0 && leads(leader, joined & ~(1 << actor)));
        } else if (has(reach, actor) && running.get(actor) != null) {
            takeTurn(actor, reach, leader, joined);
        }
    }

    private void requireNoSecondMajority(final int leader, final int all) {
        for (int part = followers[leader]; part != 0; part = (part - 1) & followers[leader]) {
            if (has(part, leader) && Integer.bitCount(part) == Roster.majority(running.get(leader).members())) {
                final int rest = all & ~part;
                assertFalse(bits(other -> leads(other, rest)) != 0, () -> "two majorities: " + machines);
            }
        }
    }

    private boolean leads(final int leader, final int reach) {
        return has(reach, leader) && running.get(leader) != null
            && Integer.bitCount(followers[leader] & reach) >= Roster.majority(running.get(leader).members());
    }

    /** Aeron compares no lists: two voters work together if each has the other's address at its id. */
    private int followers(final int leader) {
        return bits(index -> knows(leader, index) && knows(index, leader));
    }

    private boolean knows(final int one, final int other) {
        final Roster own = running.get(one);
        final Roster known = running.get(other);
        return own != null && known != null && own.votes() && known.member() < own.members().size()
            && own.members().get(known.member()).equals(known.address());
    }

    private int bits(final IntPredicate test) {
        int bits = 0;
        for (int index = 0; index < machines.size(); index++) {
            bits |= test.test(index) ? 1 << index : 0;
        }
        return bits;
    }

    private static boolean has(final int bits, final int index) {
        return (bits >> index & 1) != 0;
    }

    private void takeTurn(final int actor, final int reach, final int leader, final int joined) {
        final Map<MemberAddress, Standing> answers = new HashMap<>();
        final Map<Long, Long> marks = new HashMap<>();
        for (int index = 0; index < machines.size(); index++) {
            final Roster roster = running.get(index);
            if (has(reach, index) && roster != null) {
                final Place place = !has(joined, index) ? Place.OUTSIDE : index == leader ? Place.LEADER : Place.FOLLOWER;
                answers.put(roster.address(), new Standing(roster, place, 1, place == Place.OUTSIDE ? 0 : 1, 0, ""));
                marks.put(roster.incarnation(), 1L);
            }
        }
        final List<Roster> turns = turns(answers.get(ADDRESSES.get(actor)), answers, marks);
        final Roster next = turns.get(random.nextInt(turns.size()));
        if (next.state() != State.MOVED) {
            machines.set(actor, new Machine(next, machines.get(actor).settings(), machines.get(actor).hasAll()));
        }
    }

    /** Rosters that a machine can have next. A voter that has missed a change need not notice it, because it may be cut off. */
    private List<Roster> turns(final Standing self, final Map<MemberAddress, Standing> answers, final Map<Long, Long> marks) {
        final Roster own = self.roster();
        final Map<Integer, Standing> others = new HashMap<>();
        for (int id = 0; id < own.members().size(); id++) {
            if (id != own.member() && answers.containsKey(own.members().get(id))) {
                others.put(id, answers.get(own.members().get(id)));
            }
        }
        final Roster checked = Admission.unlessReplaced(own, others);
        if (!checked.votes()) {
            return List.of(Admission.whileWaiting(new Standing(checked, Place.OUTSIDE, 1, 0, 0, ""), others, false));
        }
        final List<Roster> next = new ArrayList<>(List.of(Admission.whileVoting(self, others, marks)));
        for (final List<MemberAddress> target : List.of(from, to)) {
            final ListChange change = new ListChange(self, target, answers);
            if (!target.equals(own.members()) && target.equals(to) == own.members().equals(from) && own.base().equals(from)) {
                if (change.obstacle() != null) {
                    followAdvice(change.obstacle(), target);
                } else if (change.orderObstacle() == null) {
                    next.add(change.roster());
                }
            }
        }
        return List.copyOf(next);
    }

    /** A change from one member can be taken back while the second votes and is cut off. The next change demands a new seed for it. */
    private void followAdvice(final String obstacle, final List<MemberAddress> target) {
        final Matcher advice = SEED_AGAIN.matcher(obstacle);
        if (advice.matches()) {
            seedAgain(ADDRESSES.indexOf(target.get(Integer.parseInt(advice.group(1)))));
        }
    }

    private void seedAgain(final int index) {
        final Machine machine = machines.get(index);
        final Roster seeded = Roster.first(machine.settings().member(), State.SEEDED, random.nextLong(), machine.stored().members(),
            List.of());
        machines.set(index, new Machine(seeded, seeded, false));
    }

    /** The operator writes the other list into the settings, or a disk is lost while a majority of the others works. */
    private void makeMistake(final int index, final boolean isSpare) {
        final Machine machine = machines.get(index);
        final Roster settings = machine.settings();
        final List<MemberAddress> other = settings.members().equals(from) ? to : from;
        if (isSpare && random.nextBoolean()) {
            seedAgain(index);
        } else if (other.contains(settings.address()) && (other.size() > 1 || machine.stored().votes())) { // a seed alone is a restore
            machines.set(index, new Machine(machine.stored(),
                Roster.first(settings.member(), settings.state(), settings.incarnation(), other, List.of()), machine.hasAll()));
        }
    }
}
