/** Readers of bank statements in ISO 20022 and MT940, for the reconciliation of channels and banks. Streams; one thread. */
@Internal
package io.suanpan.input.camt;

import io.suanpan.engine.api.Internal;
