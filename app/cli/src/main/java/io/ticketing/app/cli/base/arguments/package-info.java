/** The converters for values that several commands take. */
@NullMarked
package io.ticketing.app.cli.base.arguments;

import org.jspecify.annotations.NullMarked;
