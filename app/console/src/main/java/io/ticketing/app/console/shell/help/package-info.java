/** The "?" dialog, which explains the purpose and the terms of each view. */
@NullMarked
package io.ticketing.app.console.shell.help;

import org.jspecify.annotations.NullMarked;
