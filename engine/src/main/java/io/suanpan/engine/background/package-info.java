/** Pacing that lets the background work of all modules share the cores with payments. */
@Internal
package io.suanpan.engine.background;

import io.suanpan.engine.api.Internal;
