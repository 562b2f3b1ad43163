/**
 * Recovery of a journal after its writer has ended: cuts incomplete writes, refuses damage, and restores from the
 * commit ring what Chronicle had not synced. Opening thread only; uses {@code entry}, {@code file}, {@code queue},
 * {@code ring}.
 */
@Internal
package io.suanpan.journal.recovery;

import io.suanpan.engine.api.Internal;
