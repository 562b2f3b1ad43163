/**
 * The verbs {@code sql} and {@code report}, and the export to Parquet. They are tools: each runs in a process of its own, and only reads a
 * node's directory.
 */
@Internal
package io.suanpan.analytics;

import io.suanpan.engine.api.Internal;
