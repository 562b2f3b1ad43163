package io.suanpan.engine;

/** Refusal of programs that put an engine together themselves. Such an engine lacks the history and the checks of a node. */
public final class OwnCaller {
    /** Finds the caller. The method that it guards must ask it directly. */
    public static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private OwnCaller() {}

    /** Throws an {@link UnsupportedOperationException} unless a class is one of Suanpan's own. */
    public static void require(final Class<?> caller) {
        if (!caller.getName().startsWith("io.suanpan.")) {
            throw new UnsupportedOperationException(caller.getName() + " opens an engine without a node, which can pay an id twice. Use"
                + " EmbeddedNode.open(directory).engine() of the artifact suanpan-standalone; it opens the same directory");
        }
    }
}
