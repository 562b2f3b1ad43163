/**
 * The night after a day-cut: reconciles each channel, settles, and proves the bank's balance, for all closed book dates that lack a step.
 * Main thread. Reads a running node through the client, and uses {@code reconcile}, {@code settle} and {@code camt}.
 */
@Internal
package io.suanpan.backoffice.night;

import io.suanpan.engine.api.Internal;
