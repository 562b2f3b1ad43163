/** Reports of a run: as text, as one line of JSON, as a page with plots, and as a folder of perf-reports. */
@Internal
package io.suanpan.benchmarks.report;

import io.suanpan.engine.api.Internal;
