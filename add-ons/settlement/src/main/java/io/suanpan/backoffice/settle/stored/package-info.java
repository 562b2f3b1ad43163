/**
 * State of settlement and the end-of-day run in the ledger. Only this package knows how ids and user data encode that state, and these
 * bytes never change. A <em>note</em> is a transfer of 0 that stores state. A <em>mark</em> is a note that credits a plan's control
 * account, and records the progress of a run. The thread of its caller; uses {@code plan} and {@code calculation}.
 */
@Internal
package io.suanpan.backoffice.settle.stored;

import io.suanpan.engine.api.Internal;
