/** Sorting of more lines than fit in memory. One thread for each sort; independent of the rest of the program. */
@Internal
package io.suanpan.backoffice.sort;

import io.suanpan.engine.api.Internal;
