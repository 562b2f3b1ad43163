/** Format of the log: text for people, or JSON for log collectors. {@code logback.xml} has both layouts. */
package io.suanpan.node.logs;
