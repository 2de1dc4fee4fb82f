/** The user's folders, and text files as people save them; shared by the server, the command line and the console. */
@NullMarked
package io.ticketing.file;

import org.jspecify.annotations.NullMarked;
