package io.suanpan.history.index;

import io.suanpan.engine.host.Gate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Files of the index at one moment. For each range of keys, it has a <em>chain</em>: the fewest files that cover the rows, the oldest
 * first. Rows that no file of a chain covers are a <em>hole</em>, and a search reads their runs. Immutable.
 */
final class Layers {
    /** A hole in fewer chains than one of so many causes few reads. */
    private static final int WIDE = 64;

    /** Searches are inside, so that their files stay open. */
    final Gate users = new Gate(() -> {});
    /** Ordinal before the history's first row. */
    final long after;
    /** Last row of any file; at least {@link #after}. */
    final long last;
    final KeyFile[][] chains;
    /** For each kind of series, the oldest first. */
    final MarkFile[][] marks = new MarkFile[Series.KINDS][];
    /** Sections that a search must look at. */
    final Section[] sections;
    /** Holes, with the number of their chains. */
    final Map<Hole, Integer> holes = new HashMap<>();
    /** Files that are in use. */
    final Set<IndexFile> files = new LinkedHashSet<>();

    private final int bits;

    /** Rows above one ordinal, up to another. */
    record Hole(long after, long last) {}

    Layers(final Collection<IndexFile> all, final long after) {
        this.after = after;
        final List<KeyFile> keys = live(all, KeyFile.class).sorted(Comparator.comparingLong(file -> file.name.after())).toList();
        last = keys.stream().mapToLong(file -> file.name.last()).max().orElse(after);
        bits = keys.stream().mapToInt(file -> file.name.bits()).max().orElse(0);
        final List<List<KeyFile>> candidates = Stream.<List<KeyFile>>generate(ArrayList::new).limit(1L << bits).toList();
        for (final KeyFile file : keys) {
            candidates.subList(numberOf(file.name.firstKey()), numberOf(file.name.endKey())).forEach(chain -> chain.add(file));
        }
        chains = candidates.stream().map(this::link).toArray(KeyFile[][]::new);
        sections = Section.ALL.stream()
            .filter(section -> !holes.isEmpty() || keys.stream().anyMatch(file -> file.filters[section.ordinal()] != null))
            .toArray(Section[]::new);
        final TreeSet<Long> ends = files.stream().map(file -> file.name.last()).collect(Collectors.toCollection(TreeSet::new));
        Arrays.setAll(marks, kind -> useful(live(all, MarkFile.class).filter(file -> file.name.kind() == kind), ends));
    }

    KeyFile[] chainOf(final long key) {
        return chains[numberOf(key)];
    }

    /** First key of a chain. */
    long firstKeyOf(final int chain) {
        return (long) chain << (Section.KEY_BITS - bits);
    }

    /** Returns true if the index answers nearly all searches for some rows. */
    boolean covers(final long rowsAfter, final long lastRow) {
        return lastRow <= last && (holes.isEmpty() || chains.length > WIDE * holes.entrySet().stream()
            .filter(hole -> hole.getKey().after < lastRow && hole.getKey().last > rowsAfter).mapToLong(Map.Entry::getValue).sum());
    }

    Stream<KeyFile> keyFiles() {
        return live(files, KeyFile.class);
    }

    private int numberOf(final long key) {
        return (int) (key >>> (Section.KEY_BITS - bits));
    }

    private <T extends IndexFile> Stream<T> live(final Collection<IndexFile> all, final Class<T> type) {
        return all.stream().filter(file -> type.isInstance(file) && file.name.last() > after).map(type::cast);
    }

    /** Of the files that continue a chain, takes the one that reaches furthest. They come in the order of their first rows. */
    private KeyFile[] link(final List<KeyFile> candidates) {
        final List<KeyFile> chain = new ArrayList<>();
        long end = after;
        for (int next = 0; next < candidates.size();) {
            KeyFile best = candidates.get(next);
            end = passHole(end, best.name.after());
            for (; next < candidates.size() && candidates.get(next).name.after() <= end; next++) {
                if (candidates.get(next).name.last() > best.name.last()) {
                    best = candidates.get(next);
                }
            }
            if (best.name.last() > end) {
                chain.add(best);
                end = best.name.last();
            }
        }
        passHole(end, last);
        files.addAll(chain);
        return chain.toArray(KeyFile[]::new);
    }

    private long passHole(final long from, final long to) {
        if (to > from) {
            holes.merge(new Hole(from, to), 1, Integer::sum);
        }
        return Math.max(from, to);
    }

    /** The newest marks, and for each file of keys the oldest marks that cover it. Late numbers pass only the older ones. */
    private MarkFile[] useful(final Stream<MarkFile> ofKind, final NavigableSet<Long> ends) {
        final List<MarkFile> all = ofKind.filter(file -> file.name.after() <= after)
            .sorted(Comparator.comparingLong(file -> file.name.last())).toList();
        final List<MarkFile> useful = new ArrayList<>();
        long end = 0;
        for (final MarkFile file : all) {
            if (file.name.last() > end && (file.name.last() == all.get(all.size() - 1).name.last()
                || !ends.subSet(end, false, file.name.last(), true).isEmpty())) {
                useful.add(file);
                end = file.name.last();
            }
        }
        files.addAll(useful);
        return useful.toArray(MarkFile[]::new);
    }
}
