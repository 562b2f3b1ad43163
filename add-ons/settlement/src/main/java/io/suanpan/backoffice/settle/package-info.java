/**
 * Settlement: pays merchants what a closed book date owes them, and books the bank's answers. It sends ordinary commands to a running
 * node, and keeps all its state in the ledger. Main thread and a few workers; uses the Java client.
 */
@Internal
package io.suanpan.backoffice.settle;

import io.suanpan.engine.api.Internal;
