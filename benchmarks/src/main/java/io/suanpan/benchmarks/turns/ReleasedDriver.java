package io.suanpan.benchmarks.turns;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultFrame;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Stand-in for the {@link LedgerDriver} of a release that has none, from 0a681893 to 781be79a. Calls by reflection. One thread. */
final class ReleasedDriver implements IntFunction<Map<String, Long>> {
    private final ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    private final Map<String, Method> methods = new HashMap<>();
    private final ClassLoader build;
    private final Class<?> numbering;
    private final Object frames;
    private final Object results;
    private final Object ring;
    private final Object answers;
    private final Object ledger;
    /** Null in a release that has no versions of its rules, and prepares nothing. */
    private final Object guesser;
    private final Object guesses;

    ReleasedDriver(final ClassLoader build, final int accounts, final int transfers, final ByteBuffer commands, final ByteBuffer answers)
        throws ReflectiveOperationException {
        this.build = build;
        this.numbering = find("log.Numbering", "command.Numbering");
        if (numbering == null) {
            throw new ClassNotFoundException("Numbering");
        }
        final Constructor<?> buffer = build.loadClass("org.agrona.concurrent.UnsafeBuffer").getConstructor(ByteBuffer.class);
        final Constructor<?> window = find("command.FrameWindow").getConstructor(int.class);
        final Object context = find("ledger.LedgerContext").getConstructor().newInstance();
        final Class<?> guessedIds = find("ledger.recall.GuessedIds", "ledger.rules.GuessedIds");
        this.ring = buffer.newInstance(commands);
        this.answers = buffer.newInstance(answers);
        this.frames = window.newInstance(CommandFrame.BYTES);
        this.results = window.newInstance(ResultFrame.BYTES);
        this.ledger = find("ledger.Ledger").getConstructor(context.getClass())
            .newInstance(call(call(call(context, "accounts", accounts), "transfers", transfers), "holds", 1));
        this.guesser = guessedIds == null ? null : guessedIds.getConstructor().newInstance();
        this.guesses = guessedIds == null ? null : build.loadClass(guessedIds.getPackageName() + ".FrameGuesses").getConstructor(int.class)
            .newInstance(commands.capacity() / CommandFrame.BYTES);
        if (guesses != null) {
            call(ledger, "guessesOf", ring, guesses);
        }
    }

    @Override
    public Map<String, Long> apply(final int count) {
        call(frames, "wrap", ring, count);
        call(results, "wrap", answers, count);
        final Object rules = guesser == null ? null : call(ledger, "rules");
        final long version = rules == null ? 2 : (Integer) call(rules, "number");
        final long startNs = clock.getCurrentThreadCpuTime();
        if (version == 3) {
            call(guesser, "guess", frames, 0, count, guesses);
        } else if (version > 3) {
            call(guesser, "guess", frames, 0, count, false, guesses);
        }
        final long preparedNs = clock.getCurrentThreadCpuTime();
        call(numbering, "number",
            Stream.of(frames, 1L, call(ledger, "sequence"), call(ledger, "timestamp"), rules).filter(Objects::nonNull).toArray());
        final Method apply = method(ledger, "apply", 2);
        final long numberedNs = clock.getCurrentThreadCpuTime();
        invoke(apply, ledger, frames, results);
        final long appliedNs = clock.getCurrentThreadCpuTime();
        call(call(ledger, "rows"), "freeAll");
        return Map.of("digest", (Long) call(ledger, "digest"), "rules", version, "ledger", appliedNs - numberedNs, "preparation",
            preparedNs - startNs);
    }

    /** The first of some classes of the engine that the release has; null = none. */
    private Class<?> find(final String... names) throws ClassNotFoundException {
        for (final String name : names) {
            if (build.getResource("io/suanpan/engine/" + name.replace('.', '/') + ".class") != null) {
                return build.loadClass("io.suanpan.engine." + name);
            }
        }
        return null;
    }

    private Object call(final Object target, final String name, final Object... arguments) {
        return invoke(method(target, name, arguments.length), target, arguments);
    }

    /** Finds a method of an object, or a static one of a class. */
    private Method method(final Object target, final String name, final int arguments) {
        final Class<?> type = target instanceof Class<?> owner ? owner : target.getClass();
        return methods.computeIfAbsent(type.getName() + name, key -> Stream.of(type.getMethods())
            .filter(method -> method.getName().equals(name) && method.getParameterCount() == arguments).findAny().orElseThrow());
    }

    private static Object invoke(final Method method, final Object target, final Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("the other build has failed in " + method, e);
        }
    }
}
