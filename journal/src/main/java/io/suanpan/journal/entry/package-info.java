/**
 * Journal entry: its layout, its checksums, the hash chain, and places in the journal. Pure: no files, no threads; each
 * object belongs to the thread that uses it. All other packages of the journal use this one.
 */
@Internal
package io.suanpan.journal.entry;

import io.suanpan.engine.api.Internal;
