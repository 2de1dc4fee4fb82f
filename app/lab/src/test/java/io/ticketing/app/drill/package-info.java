@NullMarked
package io.ticketing.app.drill;

import org.jspecify.annotations.NullMarked;
