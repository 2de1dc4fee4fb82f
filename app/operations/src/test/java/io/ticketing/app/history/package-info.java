@NullMarked
package io.ticketing.app.history;

import org.jspecify.annotations.NullMarked;
