/** The main class, and the setup of arguments, standard streams and logging. */
@NullMarked
package io.ticketing.app.boot;

import org.jspecify.annotations.NullMarked;
