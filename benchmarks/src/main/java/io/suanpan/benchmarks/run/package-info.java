/**
 * One run, from opening the accounts to the checks: its settings, its phases and its result. Runs on the calling
 * thread; uses the load, the measurements and the reports.
 */
@Internal
package io.suanpan.benchmarks.run;

import io.suanpan.engine.api.Internal;
