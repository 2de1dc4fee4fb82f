/**
 * Locates the user's directories, and reads and writes files. This package is internal: it is shared by the server, the
 * command line and the console.
 */
@NullMarked
package io.ticketing.file;

import org.jspecify.annotations.NullMarked;
