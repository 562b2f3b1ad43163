/**
 * Files for the bank, and the booking of its answers and statements. Main thread; uses {@code plan} and {@code stored}.
 */
@Internal
package io.suanpan.backoffice.settle.bank;

import io.suanpan.engine.api.Internal;
