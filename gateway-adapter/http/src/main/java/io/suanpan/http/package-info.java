/**
 * HTTP server with a JSON API, on Netty: it takes commands in the text format and returns results,
 * health and metrics.
 *
 * <p>No thread waits for the ring. Event loops read, parse and submit; the ring's egress thread copies the results
 * of a batch and passes them back to the event loop, which writes the response. The number and bytes of requests in
 * progress are limited; further requests are refused. Uses the engine and the text format.
 */
@Internal
package io.suanpan.http;

import io.suanpan.engine.api.Internal;
