/**
 * Writer of flat Parquet files, which encodes each value as it comes. DuckDB needs several times as long to take rows and copy them.
 * It knows no tables of ours; DuckDB reads each file back. Single thread.
 */
@Internal
package io.suanpan.analytics.parquet;

import io.suanpan.engine.api.Internal;
