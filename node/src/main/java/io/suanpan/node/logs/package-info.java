/** Format of the log: text for people, or JSON for log collectors. {@code logback.xml} has both layouts. */
@Internal
package io.suanpan.node.logs;

import io.suanpan.engine.api.Internal;
