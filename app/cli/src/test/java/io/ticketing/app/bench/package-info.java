@NullMarked
package io.ticketing.app.bench;

import org.jspecify.annotations.NullMarked;
