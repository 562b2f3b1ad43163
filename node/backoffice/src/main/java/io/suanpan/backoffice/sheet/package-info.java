/** The one way to write a table for people: xlsx, or CSV that a spreadsheet opens right. Streams; one thread for each file. */
@Internal
package io.suanpan.backoffice.sheet;

import io.suanpan.engine.api.Internal;
