/**
 * Every record that the ledger has made, on disk, found by id. {@link io.suanpan.history.DiskHistory} is the API.
 *
 * <p>The ledger's thread copies rows into memory. A writer thread packs them into blocks, sorts their ids into a
 * <em>run</em> with a filter, and merges small runs into larger ones. Runs of ids that are in no order also have a filter in
 * common, so that a search for a new id need not ask each run. RocksDB stores the blocks with checksums, finds
 * them by key and caches them; its files are written once and never rewritten. Uses only the engine.
 *
 * <p>This package joins the parts into stores of rows and references, and decides what follows from damage.
 */
@Internal
package io.suanpan.history;

import io.suanpan.engine.api.Internal;
