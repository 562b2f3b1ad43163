/** Files of opening balances, read on the caller's thread for the import of the client. */
@Internal
package io.suanpan.input.opening;

import io.suanpan.engine.api.Internal;
