/**
 * Snapshots of the ledger, written while commands are processed, and loaded again. This package has the API: settings,
 * schedule, writing and loading. One background thread takes snapshots, and another writes during that time. Uses only
 * the engine.
 */
@Internal(except = "SnapshotOutcome")
package io.suanpan.snapshot;

import io.suanpan.engine.api.Internal;
