package io.suanpan.engine.settings;

import io.suanpan.engine.api.Internal;

/**
 * Settings of a component. Set them, then pass the context to the component, which works with a concluded copy: later
 * changes have no effect, and the component never writes into the settings of its caller.
 *
 * @param <T> the class itself
 */
public abstract class Context<T extends Context<T>> implements Cloneable {
    /**
     * Concludes the settings.
     *
     * @return a copy that shares nothing with this context that can change
     * @throws IllegalArgumentException if settings do not fit together; names a setting and the rule
     */
    @SuppressWarnings("unchecked")
    public T conclude() {
        try {
            return ((T) clone()).complete();
        } catch (final CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /** Completes a new copy: checks settings that depend on each other, and concludes the contexts within this one. */
    protected T complete() {
        return self();
    }

    /** This context, for the setters of a class that others extend. */
    @Internal
    @SuppressWarnings("unchecked")
    protected T self() {
        return (T) this;
    }

    /** Returns the value of a setting, or throws an {@link IllegalArgumentException} with its name. */
    @Internal
    protected static long notNegative(final String name, final long value) {
        if (value < 0) {
            throw new IllegalArgumentException(name + ": must not be negative, is " + value);
        }
        return value;
    }
}
