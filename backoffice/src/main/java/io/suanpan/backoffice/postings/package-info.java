/**
 * Balances computed from postings, independently of the ledger. Exports use them to check their own output, and audits
 * use them too. Single thread. Uses the engine.
 */
@Internal
package io.suanpan.backoffice.postings;

import io.suanpan.engine.api.Internal;
