package io.suanpan.journal.file;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Calls of Linux that Chronicle's {@code PosixAPI} lacks. Each returns 0, or the number of its error. Thread-safe; only a thread's first
 * call allocates. Loading the class throws a {@link LinkageError} if the C library lacks one of them.
 */
final class SystemCalls implements PageCache.Calls {
    private static final Linker.Option KEEP_ERRNO = Linker.Option.captureCallState("errno");
    private static final MemoryLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_OFFSET = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final ThreadLocal<MemorySegment> STATES = ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(STATE));
    private static final FunctionDescriptor ON_RANGE = FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final MethodHandle SYNC_FILE_RANGE = link("sync_file_range", ON_RANGE, KEEP_ERRNO);
    private static final MethodHandle FADVISE = link("posix_fadvise", ON_RANGE);
    private static final MethodHandle FCNTL = link("fcntl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS), KEEP_ERRNO,
        Linker.Option.firstVariadicArg(2));

    @Override
    public int syncFileRange(final int descriptor, final long offset, final long bytes, final int flags) {
        final MemorySegment state = STATES.get();
        try {
            return errorOf((int) SYNC_FILE_RANGE.invokeExact(state, descriptor, offset, bytes, flags), state);
        } catch (final Throwable e) {
            throw unchecked(e);
        }
    }

    @Override
    public int fadvise(final int descriptor, final long offset, final long bytes, final int advice) {
        try {
            return (int) FADVISE.invokeExact(descriptor, offset, bytes, advice);
        } catch (final Throwable e) {
            throw unchecked(e);
        }
    }

    /** See {@code fcntl(2)}. Only for commands that take a structure. */
    static int fcntl(final int descriptor, final int command, final MemorySegment request) {
        final MemorySegment state = STATES.get();
        try {
            return errorOf((int) FCNTL.invokeExact(state, descriptor, command, request), state);
        } catch (final Throwable e) {
            throw unchecked(e);
        }
    }

    private static int errorOf(final int result, final MemorySegment state) {
        return result == 0 ? 0 : state.get(JAVA_INT, ERRNO_OFFSET);
    }

    /** A native call throws no checked exception. */
    private static RuntimeException unchecked(final Throwable thrown) {
        if (thrown instanceof final Error error) {
            throw error;
        }
        return (RuntimeException) thrown;
    }

    @SuppressWarnings("restricted") // config/jvm.flags allows native calls
    private static MethodHandle link(final String name, final FunctionDescriptor type, final Linker.Option... options) {
        final Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}
