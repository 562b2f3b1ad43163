/** Durable changes and hashes of files, for all other modules. Any thread. The engine itself writes no file. */
@Internal
package io.suanpan.engine.file;

import io.suanpan.engine.api.Internal;
