@NullMarked
package io.ticketing.netty41;

import org.jspecify.annotations.NullMarked;
