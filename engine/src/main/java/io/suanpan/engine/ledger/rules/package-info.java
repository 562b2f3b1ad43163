/**
 * Money rules: each class evaluates one kind of command, as a list of checks in the order of docs/reference/money-rules.md, and changes
 * the {@link io.suanpan.engine.ledger.books.Books books} if no check fails.
 *
 * <p>Owned by the ledger's thread. Allocates nothing after construction.
 */
@Internal
package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.api.Internal;
