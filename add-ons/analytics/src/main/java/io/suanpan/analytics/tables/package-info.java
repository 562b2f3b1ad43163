/**
 * Tables of the books as Parquet files, and the DuckDB that writes and reads them. One replay serves both users: the export keeps its
 * files, and a query writes the days that no export has into a temporary folder. Single thread.
 */
@Internal
package io.suanpan.analytics.tables;

import io.suanpan.engine.api.Internal;
