/** Who did what to which lock, and what came of it: a file that is only ever added to. */
@NullMarked
package io.ticketing.app.audit;

import org.jspecify.annotations.NullMarked;
