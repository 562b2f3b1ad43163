/** Page with the figures and plots of one book date. Single thread. */
@Internal
package io.suanpan.analytics.report;

import io.suanpan.engine.api.Internal;
