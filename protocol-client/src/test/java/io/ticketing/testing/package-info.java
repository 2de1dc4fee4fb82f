@NullMarked
package io.ticketing.testing;

import org.jspecify.annotations.NullMarked;
