/** TCP code that clients and servers share. This package is internal. */
@NullMarked
package io.ticketing.net;

import org.jspecify.annotations.NullMarked;
