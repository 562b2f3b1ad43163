/**
 * State of the ledger as plain arrays. Another thread can read it as it was at one sequence while the ledger continues,
 * and write it into a new ledger. Does not know what the words mean.
 */
@Internal
package io.suanpan.engine.state;

import io.suanpan.engine.api.Internal;
