/**
 * Byte format of a snapshot: its layout, its header, its pages. No files and no threads; each object belongs to one
 * thread.
 */
@Internal
package io.suanpan.snapshot.format;

import io.suanpan.engine.api.Internal;
