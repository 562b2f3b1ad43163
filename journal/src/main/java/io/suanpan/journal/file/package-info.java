/**
 * Raw access to journal files: documents of Chronicle's files, the remains of a crash, the lock of the directory, and
 * the reservation of disk blocks. Reads never trust the lengths that a file claims. Opening thread only, except where a
 * class says otherwise; uses {@code entry}.
 */
@Internal
package io.suanpan.journal.file;

import io.suanpan.engine.api.Internal;
