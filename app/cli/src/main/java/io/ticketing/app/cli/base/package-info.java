/** The base class of all commands, with their exit codes and the options that it handles. */
@NullMarked
package io.ticketing.app.cli.base;

import org.jspecify.annotations.NullMarked;
