/**
 * Retention of journal files: the rules, and the deletion. Runs on any one thread, also on a running journal; uses
 * {@code file} and {@code queue}.
 */
@Internal
package io.suanpan.journal.retention;

import io.suanpan.engine.api.Internal;
