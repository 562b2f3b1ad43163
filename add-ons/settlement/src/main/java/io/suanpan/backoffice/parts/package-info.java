/**
 * Work that is too large for one thread or for the memory: its parts on disk, and the threads that take them. Uses no other package.
 */
@Internal
package io.suanpan.backoffice.parts;

import io.suanpan.engine.api.Internal;
