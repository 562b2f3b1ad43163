/** Regular tasks of operators, such as backups: their last outcomes, which any process notes and the node publishes as metrics. */
@Internal
package io.suanpan.node.tasks;

import io.suanpan.engine.api.Internal;
