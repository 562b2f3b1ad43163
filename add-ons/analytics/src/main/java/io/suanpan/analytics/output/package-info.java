/** Results of queries as tables, CSV, JSON and workbooks. Single thread. */
@Internal
package io.suanpan.analytics.output;

import io.suanpan.engine.api.Internal;
