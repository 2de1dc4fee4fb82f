/** Exports the tables and charts of all views to files. */
@NullMarked
package io.ticketing.app.console.shell.export;

import org.jspecify.annotations.NullMarked;
