/** Servers that run inside this process: the sandbox and the classroom server. */
@NullMarked
package io.ticketing.app.sandbox;

import org.jspecify.annotations.NullMarked;
