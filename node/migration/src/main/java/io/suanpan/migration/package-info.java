/**
 * Converts and repairs the data of earlier releases, for {@code suanpan migrate}. Main thread. No node needs this module to run, or to
 * replay what a migration has written.
 */
@Internal
package io.suanpan.migration;

import io.suanpan.engine.api.Internal;
