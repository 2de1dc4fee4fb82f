/** Follows each wait and each hold from its beginning to its end. All statistics and the diagnosis are fed from here. */
@NullMarked
package io.ticketing.app.insight.locks;

import org.jspecify.annotations.NullMarked;
