/**
 * TCP code that clients and servers share. {@link io.ticketing.net.Route} and {@link io.ticketing.net.Hop} are for
 * users of the library. The other classes are internal.
 */
@NullMarked
package io.ticketing.net;

import org.jspecify.annotations.NullMarked;
