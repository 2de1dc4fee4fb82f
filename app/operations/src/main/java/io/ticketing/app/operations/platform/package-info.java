/** Small tools that know nothing of locks. */
@NullMarked
package io.ticketing.app.operations.platform;

import org.jspecify.annotations.NullMarked;
