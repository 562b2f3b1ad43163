/**
 * Events and cursors as text. {@code docs/reference/feed-events.v1.json} describes the events. Uses the back office's events.
 */
@Internal
package io.suanpan.feed.format;

import io.suanpan.engine.api.Internal;
