package io.suanpan.standalone.config;

import io.suanpan.journal.file.OperatingSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.CloseHelper;

/**
 * Cores that the nodes of a machine have taken for their spinning threads. A claim is a lock on a file, so it ends with its process.
 * Thread-safe. A process has only one such object for a directory, because closing a file ends all its locks on it.
 */
public final class CoreClaims {
    private static final Path SHARED_MEMORY = OperatingSystem.current().memoryDirectory();

    private final Path directory;
    private final Topology topology;
    private final Map<Integer, FileChannel> own = new HashMap<>();

    /** Holder, so that only a node that pins threads reads the topology. */
    private static final class OfProcess {
        static final CoreClaims CLAIMS = new CoreClaims(
            Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir")),
            Topology.read(Path.of("/sys/devices/system/cpu"), Cores.ofProcess().numbers()));
    }

    CoreClaims(final Path directory, final Topology topology) {
        this.directory = directory;
        this.topology = topology;
    }

    public static CoreClaims ofProcess() {
        return OfProcess.CLAIMS;
    }

    /** Takes a whole core for each of some threads. Returns one CPU of each; empty = too few are free. */
    synchronized List<Integer> claim(final int threads) {
        final Set<Integer> taken = taken();
        List<Integer> chosen = topology.choose(threads, taken);
        while (!claimAll(chosen, taken)) {
            chosen = topology.choose(threads, taken);
        }
        return chosen;
    }

    /** Gives up the claim of a CPU, if this process has it. */
    public synchronized void release(final int cpu) {
        CloseHelper.quietClose(own.remove(cpu));
    }

    /** CPUs for the threads that are not pinned; empty = this process has no claim, so they may run anywhere. */
    public synchronized List<Integer> rest() {
        return own.isEmpty() ? List.of() : topology.rest(taken());
    }

    /** If another node was faster, it claims none, and adds that node's CPU to those that are taken. */
    private boolean claimAll(final List<Integer> cpus, final Set<Integer> taken) {
        for (final int cpu : cpus) {
            if (!lock(cpu, true)) {
                cpus.forEach(this::release);
                taken.add(cpu);
                return false;
            }
        }
        return true;
    }

    private Set<Integer> taken() {
        final Set<Integer> taken = new HashSet<>(own.keySet());
        topology.cpus().keySet().stream().filter(cpu -> !own.containsKey(cpu) && Files.isWritable(file(cpu)) && !lock(cpu, false))
            .forEach(taken::add);
        return taken;
    }

    /** Returns false if another process has the claim. A file that cannot be opened hinders nobody. */
    private boolean lock(final int cpu, final boolean keeps) {
        FileChannel file = null;
        try {
            file = open(file(cpu));
            final boolean isFree = file.tryLock(0, Long.MAX_VALUE, !keeps) != null;
            if (isFree && keeps) {
                own.put(cpu, file);
                file = null;
            }
            return isFree;
        } catch (final OverlappingFileLockException e) {
            return false;
        } catch (final IOException e) {
            return true;
        } finally {
            CloseHelper.quietClose(file);
        }
    }

    /** The nodes of a machine can have different users. */
    private static FileChannel open(final Path file) throws IOException {
        try {
            Files.setPosixFilePermissions(Files.createFile(file), PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (final FileAlreadyExistsException e) {
            // An earlier claim has left it.
        }
        return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    }

    private Path file(final int cpu) {
        return directory.resolve("suanpan-cpu-" + cpu + ".lock");
    }
}
