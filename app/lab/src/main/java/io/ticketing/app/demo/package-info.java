/** The realistic load and the incident stories of the demo and the sandbox. */
@NullMarked
package io.ticketing.app.demo;

import org.jspecify.annotations.NullMarked;
