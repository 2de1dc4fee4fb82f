/** What operators did at this machine, and what came of it. */
@NullMarked
package io.ticketing.app.ui.audit;

import org.jspecify.annotations.NullMarked;
