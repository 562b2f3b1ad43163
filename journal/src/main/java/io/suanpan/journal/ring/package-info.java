/**
 * Commit ring: a small preallocated file. Entries are forced into it before they are answered, and stay until Chronicle
 * has forced them too. Written by the journal stage's thread, read by the opening thread; uses {@code entry},
 * {@code file} and the forcer of {@code queue}.
 */
@Internal
package io.suanpan.journal.ring;

import io.suanpan.engine.api.Internal;
