/**
 * Commit ring: a small preallocated file. Entries are synced into it before they are answered, and stay until Chronicle
 * has synced them too. Written by the journal stage's thread, read by the opening thread; uses {@code entry},
 * {@code file} and the syncer of {@code queue}.
 */
@Internal
package io.suanpan.journal.ring;

import io.suanpan.engine.api.Internal;
