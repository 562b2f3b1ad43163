/**
 * Postings of whole book dates from a running node, and their cache. Main thread and workers; the night and settlement use it.
 */
@Internal
package io.suanpan.backoffice.day;

import io.suanpan.engine.api.Internal;
