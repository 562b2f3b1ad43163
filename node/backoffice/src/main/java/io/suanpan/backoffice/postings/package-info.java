/**
 * The postings of a journal, and balances computed from them, independently of the ledger. Exports and events use them to check
 * their own output, and audits use them too. Single thread. Uses the engine and the journal.
 */
@Internal
package io.suanpan.backoffice.postings;

import io.suanpan.engine.api.Internal;
