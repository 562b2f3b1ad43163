/**
 * Reconciliation of a book date's postings with a channel's bill. Both become lines on disk and are compared part by
 * part, so that memory does not grow with the bill. Applies nothing: possible corrections are written to a file for a
 * person to approve. Main thread and workers; uses {@code input.bill}, {@code parts}, {@code export} and the text format.
 *
 * <p>{@code OrderNumber} is API of the artifact {@code suanpan-backoffice}. All other classes are in {@code suanpan-settlement}.
 */
@Internal(except = "OrderNumber")
package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.api.Internal;
