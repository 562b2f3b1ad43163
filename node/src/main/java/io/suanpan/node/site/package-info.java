/**
 * Keeps two sites from paying the same money. Standbys and promoted clusters call the members over HTTP, on a thread of their own. Each
 * member decides from these calls, and from the answers of the other members, whether it takes payments.
 */
@Internal
package io.suanpan.node.site;

import io.suanpan.engine.api.Internal;
