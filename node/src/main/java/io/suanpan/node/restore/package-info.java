/** Books after a restore: their state, and their opening by an operator. Any thread. */
@Internal
package io.suanpan.node.restore;

import io.suanpan.engine.api.Internal;
