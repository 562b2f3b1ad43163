/**
 * Receivers of events: Kafka, webhooks and standard output. Each keeps its own cursor. One thread at a time. Uses the format.
 */
@Internal
package io.suanpan.feed.sink;

import io.suanpan.engine.api.Internal;
