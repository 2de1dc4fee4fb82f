/** The commands that find out why a connection or the program does not work. */
@NullMarked
package io.ticketing.app.cli.support;

import org.jspecify.annotations.NullMarked;
