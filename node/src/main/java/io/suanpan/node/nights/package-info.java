/**
 * State of the nights as a node shows it: the resource {@code /v1/nights} and its metrics. Any thread. {@code suanpan night} reports
 * here; the ledger keeps the notes.
 */
@Internal
package io.suanpan.node.nights;

import io.suanpan.engine.api.Internal;
