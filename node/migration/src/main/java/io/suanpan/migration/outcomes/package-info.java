/**
 * Outcomes that release 5dd34a37 gave against the rules: finds them by the digests of a journal, and lists them
 * (docs/internals/decisions/versions.md).
 *
 * <p>Only a migration uses this package, on one thread. It uses the ledger, which does not know it.
 */
@Internal
package io.suanpan.migration.outcomes;

import io.suanpan.engine.api.Internal;
