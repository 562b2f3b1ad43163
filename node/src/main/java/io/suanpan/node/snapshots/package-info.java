/** Snapshots for users and programs: JSON, HTTP and metrics. Any thread. */
@Internal
package io.suanpan.node.snapshots;

import io.suanpan.engine.api.Internal;
