/**
 * Plan of a settlement and its list of merchants, read from their files. Main thread; uses {@code calculation}.
 */
@Internal
package io.suanpan.backoffice.settle.plan;

import io.suanpan.engine.api.Internal;
