/** Creates an engine from settings, journal and clock, and recovers its state from the journal. Main thread. */
@Internal
package io.suanpan.standalone.compose;

import io.suanpan.engine.api.Internal;
