/**
 * The one way to read a user's file: archives, charsets, limits, CSV, XML, settings and amounts. A file is read exactly, or
 * refused with its name, the line, the cause and the fix. Memory does not grow with the file. One thread for each file;
 * independent of the rest of the program.
 */
@Internal
package io.suanpan.input.file;

import io.suanpan.engine.api.Internal;
