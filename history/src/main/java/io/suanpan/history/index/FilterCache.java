package io.suanpan.history.index;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.pace.Steps;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Keeps the parts of an index in memory that new ids ask: filters and marks. They get copies in up to half of the free memory. Further
 * filters are loaded into the page cache, while that has room. The indexer's thread; any thread reads the figures.
 */
public final class FilterCache {
    /** A filter is needed if its layer is asked once for so many new rows: for one of eight orders with three legs. */
    private static final int ROWS_A_SEARCH = 24;
    /** Searches that a needed filter gets, at least, while they are counted. */
    private static final int COUNTED_SEARCHES = 32;
    /** A filter is useful if it is asked so many times less often, as for the refunds of old orders. No alert counts these. */
    private static final int RARER = 32;
    /** Rows for which a useful filter keeps its copy. A load that changes would otherwise make it again and again. */
    private static final long USEFUL_ROWS = 1L << 24;
    private static final long USEFUL_BYTES = 128L << 20;
    private static final int SAMPLED_FILES = 64;
    private static final long LOADED_BYTES = 256L << 20;
    /** Memory that a node needs outside its heap, with the cache of its journal. */
    private static final long NODE_BYTES = 1L << 30;

    private final OldIds index;
    private final LongSupplier roomBytes;
    private int nextSampled;
    private long room;
    private long forCopies;
    private volatile long neededBytes;
    private volatile long missingBytes;

    /** Watches an index whose filters may take some bytes. */
    public FilterCache(final OldIds index, final LongSupplier roomBytes) {
        this.index = index;
        this.roomBytes = roomBytes;
    }

    /** Memory of the machine or container that this process leaves to the page cache and to these copies. */
    public static long machineBytes() {
        final long total = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        final long left = Math.max(0, total - Runtime.getRuntime().totalMemory());
        return Math.max(left / 2, left - NODE_BYTES);
    }

    /** Lets a new file count as an earlier one does, until it has a count of its own. */
    static void inherit(final KeyFile earlier, final KeyFile file) {
        for (int i = 0; i < file.filters.length; i++) {
            if (file.filters[i] != null && earlier.filters[i] != null) {
                file.filters[i].pieces.isNeeded = earlier.filters[i].pieces.isNeeded;
            }
        }
    }

    /** Size of the filters that new ids ask. */
    public long neededBytes() {
        return neededBytes;
    }

    /** Size of those among them that are not wholly in memory. */
    public long missingBytes() {
        return missingBytes;
    }

    public long roomBytes() {
        return roomBytes.getAsLong();
    }

    /** Asks the system how much memory is free, and which of some filters it has in its page cache. Before the first {@link #look}. */
    public void sample() {
        room = roomBytes();
        forCopies = Math.min(room, directBytes()) / 2;
        final List<KeyFile> files = index.layers().keyFiles().toList();
        for (int i = 0; i < Math.min(SAMPLED_FILES, files.size()); i++) {
            nextSampled = (nextSampled + 1) % files.size();
            files.get(nextSampled).parts().forEach(Pieces::sampleCache);
        }
    }

    /** Looks at the index of a history with a number of rows. The newest files come first, because they are the smallest. */
    public void look(final long rows, final ReadBuffer buffer, final Steps steps) {
        final List<Runnable> dropped = new ArrayList<>();
        final List<Runnable> loads = new ArrayList<>();
        final List<Pieces> filters = new ArrayList<>();
        long needed = 0;
        long loaded = 0;
        long forUseful = Math.min(USEFUL_BYTES, forCopies - index.layers().files.stream().flatMap(IndexFile::parts)
            .filter(part -> part.isNeeded).mapToLong(Pieces::bytes).sum());
        for (final IndexFile file : index.layers().files.stream().sorted(Comparator.comparingLong(file -> -file.name.last())).toList()) {
            final boolean hasKeys = file instanceof KeyFile;
            for (final Pieces part : file.parts().toList()) {
                judge(part, rows, (long) ROWS_A_SEARCH << (hasKeys ? file.name.bits() : 0));
                needed += part.isNeeded ? part.bytes() : 0;
                final boolean isUseful = !part.isNeeded && rows < part.usefulUpTo && part.bytes() <= forUseful;
                forUseful -= isUseful ? part.bytes() : 0;
                final boolean getsCopy = isUseful || (part.isNeeded && needed <= forCopies);
                if (part.hasCopy() && !getsCopy) {
                    dropped.add(part.drop());
                    part.sampleCache();
                }
                if (part.isNeeded && needed > room) {
                    part.isCached = false; // the system can drop it at any moment
                } else if ((part.isNeeded || isUseful) && (getsCopy ? !part.hasCopy() : !part.isCached) && loaded < LOADED_BYTES) {
                    loads.add(getsCopy ? () -> part.makeCopy(buffer, steps) : () -> part.load(buffer, steps));
                    loaded += part.bytes();
                }
                if (part.isNeeded && hasKeys) {
                    filters.add(part);
                }
            }
        }
        if (!dropped.isEmpty()) {
            index.awaitSearches();
            dropped.forEach(Runnable::run);
        }
        loads.forEach(Runnable::run);
        neededBytes = filters.stream().mapToLong(Pieces::bytes).sum();
        missingBytes = filters.stream().filter(filter -> !filter.isCached).mapToLong(Pieces::bytes).sum();
    }

    /** Memory outside the heap that the JVM allows, less what others use of it. */
    private long directBytes() {
        final long used = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct")).mapToLong(BufferPoolMXBean::getMemoryUsed).sum();
        return mostDirectBytes() - used
            + index.layers().files.stream().flatMap(IndexFile::parts).filter(Pieces::hasCopy).mapToLong(Pieces::bytes).sum();
    }

    private static long mostDirectBytes() {
        final HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        final long set = jvm == null ? 0 : Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
        return set > 0 ? set : Runtime.getRuntime().maxMemory();
    }

    private static void judge(final Pieces part, final long rows, final long rowsASearch) {
        if (part.countedFrom > 0) {
            if (rows - part.countedFrom < COUNTED_SEARCHES * rowsASearch) {
                return;
            }
            part.isNeeded = part.searches * rowsASearch >= rows - part.countedFrom;
            if (part.searches >= COUNTED_SEARCHES && part.searches * rowsASearch * RARER >= rows - part.countedFrom) {
                part.usefulUpTo = rows + USEFUL_ROWS;
            }
        }
        part.countedFrom = rows;
        part.searches = 0;
    }
}
