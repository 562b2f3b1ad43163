/**
 * A journal as events: payments, expired holds, declines, changes of accounts and day-cuts. The feed and SQL read it so. Single thread;
 * the events are immutable. Uses the postings, the engine, the journal and snapshots.
 */
@Internal
package io.suanpan.backoffice.events;

import io.suanpan.engine.api.Internal;
