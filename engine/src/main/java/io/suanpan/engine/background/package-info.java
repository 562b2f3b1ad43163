/** How background work of all modules shares the cores with payments. */
@Internal
package io.suanpan.engine.background;

import io.suanpan.engine.api.Internal;
