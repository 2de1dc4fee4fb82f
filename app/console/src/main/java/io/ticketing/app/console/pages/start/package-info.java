/** The start page, which the console shows before it connects to a server. */
@NullMarked
package io.ticketing.app.console.pages.start;

import org.jspecify.annotations.NullMarked;
