/** Readers of users' text and of their files in HOCON, for the node, the adapters and the back office. */
@Internal
package io.suanpan.settings;

import io.suanpan.engine.api.Internal;
