/**
 * Snapshots as files: written under a temporary name and renamed, read in order, and listed by their directory. One
 * thread uses a file at a time. Uses {@code format}; the parent package uses this one.
 */
@Internal
package io.suanpan.snapshot.file;

import io.suanpan.engine.api.Internal;
