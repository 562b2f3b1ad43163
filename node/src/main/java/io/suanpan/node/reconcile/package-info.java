/** Deprecated name of a class in {@code io.suanpan.backoffice.reconcile}. */
package io.suanpan.node.reconcile;
