/** Hashes of ids, Bloom filters of them, and the reader of their files. The writer fills a filter; any thread asks it. */
@Internal
package io.suanpan.history.filters;

import io.suanpan.engine.api.Internal;
