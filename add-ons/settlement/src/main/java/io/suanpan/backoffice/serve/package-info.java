/** The only part of settlement that runs in a node: the reader behind {@code /v1/payouts}. On a thread of the HTTP server. */
@Internal
package io.suanpan.backoffice.serve;

import io.suanpan.engine.api.Internal;
