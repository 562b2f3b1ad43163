/**
 * Archives of closed roll files: compressed, described by a manifest, optionally signed, and checked. The journal can
 * read them in place. Works beside a node or without one; each object belongs to one thread. Uses {@code entry},
 * {@code file} and {@code queue}.
 */
@Internal
package io.suanpan.journal.archive;

import io.suanpan.engine.api.Internal;
