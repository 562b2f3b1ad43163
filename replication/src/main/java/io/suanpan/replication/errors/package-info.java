/** Errors of Aeron's components as lines of our log. Runs on the threads of those components. No neighbours. */
@Internal
package io.suanpan.replication.errors;

import io.suanpan.engine.api.Internal;
