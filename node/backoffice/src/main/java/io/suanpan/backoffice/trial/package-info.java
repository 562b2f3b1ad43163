/** Replay of a journal under the newest rules, to see what they would have changed. On the calling thread; only reads files. */
@Internal
package io.suanpan.backoffice.trial;

import io.suanpan.engine.api.Internal;
