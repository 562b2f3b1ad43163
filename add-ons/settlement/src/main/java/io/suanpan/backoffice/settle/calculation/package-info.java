/**
 * Amounts and paydays of a settlement, as pure functions of sums, terms and claims. Any thread; it reads neither ledger nor file.
 */
@Internal
package io.suanpan.backoffice.settle.calculation;

import io.suanpan.engine.api.Internal;
