/**
 * Parts of the measurement of a feed: its process, a broker, and curves of progress. Uses the feed and Kafka's client.
 */
@Internal
package io.suanpan.benchmarks.feed;

import io.suanpan.engine.api.Internal;
