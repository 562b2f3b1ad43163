/**
 * Settings of a node: {@code reference.conf} documents them, a file overrides them. Strict: an unknown name is refused.
 * Read once, on the main thread.
 */
@Internal
package io.suanpan.standalone.config;

import io.suanpan.engine.api.Internal;
