/**
 * Public API of the engine, for callers in the same process.
 *
 * <p>The packages below this one are parts of the core and never import it.
 */
@Internal(except = {"OverloadedException", "ReadOnlyException", "StoppedException", "Suanpan", "SuanpanStatus", "UnknownOutcomeException"})
package io.suanpan.engine;

import io.suanpan.engine.api.Internal;
