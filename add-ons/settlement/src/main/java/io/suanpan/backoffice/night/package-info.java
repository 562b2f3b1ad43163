/**
 * The end-of-day run ({@code suanpan night}): channel reconciliation, settlement and bank reconciliation, for all closed book dates that
 * lack a step. A <em>bill</em> is a channel's settlement report. An <em>item</em> is a row or posting without its counterpart; it is a
 * <em>break</em> once no later bill can match it. It reports the reconciled dates and the claims of the breaks to {@code settle.confirm},
 * which alone confirms money. Main thread. Reads a running node through the client, and uses {@code reconcile}, {@code settle} and {@code
 * camt}.
 */
@Internal
package io.suanpan.backoffice.night;

import io.suanpan.engine.api.Internal;
