/** Tables as CSV and JSON lines, in files that are whole or as before. Knows no screen. */
@NullMarked
package io.ticketing.app.export;

import org.jspecify.annotations.NullMarked;
