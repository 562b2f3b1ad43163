/** Readers of bank statements in ISO 20022 and MT940, for reconciliation and the proof of funds. Streams; one thread. */
@Internal
package io.suanpan.backoffice.camt;

import io.suanpan.engine.api.Internal;
