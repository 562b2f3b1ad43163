package io.suanpan.backoffice.parts;

import java.io.IOException;

/** Consumer that can fail to write what it takes. */
@FunctionalInterface
public interface Receiver<T> {
    void take(T value) throws IOException;
}
