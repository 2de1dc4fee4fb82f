/** The real Ticketing server, for the tests of an application. */
@NullMarked
package io.ticketing.testserver;

import org.jspecify.annotations.NullMarked;
