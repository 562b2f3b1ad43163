/**
 * State of the ledger: accounts, records of transfers, holds, limits and their indexes, in primitive tables. {@link
 * io.suanpan.engine.ledger.books.Books} changes them, updates the digest and can undo. Nothing here evaluates a command.
 *
 * <p>Owned by the ledger's thread. Allocates nothing after construction.
 */
@Internal
package io.suanpan.engine.ledger.books;

import io.suanpan.engine.api.Internal;
