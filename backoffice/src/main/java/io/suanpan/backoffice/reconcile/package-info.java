/**
 * Reconciliation of a book date's postings with a channel's bill. Both become sorted lines on disk and are compared in
 * one pass, so that memory does not grow with the bill. Applies nothing: possible corrections are written to a file for
 * a person to approve. Main thread; uses {@code reconcile.bill}, {@code export} and the text format.
 */
@Internal(except = "OrderNumber")
package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.api.Internal;
