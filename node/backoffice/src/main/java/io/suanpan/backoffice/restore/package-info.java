/**
 * Recovery of the commands that a backup lacks, from saved events of a feed and from saved requests with their answers. One thread. It
 * uses the text format, and the node supplies the books.
 */
@Internal
package io.suanpan.backoffice.restore;

import io.suanpan.engine.api.Internal;
