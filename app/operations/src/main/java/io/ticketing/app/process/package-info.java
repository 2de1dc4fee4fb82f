/** Programs of other people that this one starts, with all that they start in turn. */
@NullMarked
package io.ticketing.app.process;

import org.jspecify.annotations.NullMarked;
