/** Notes that feeds and operators' tasks, such as backups, write into the directory of a node. Any thread, any process. */
@Internal
package io.suanpan.standalone.notes;

import io.suanpan.engine.api.Internal;
