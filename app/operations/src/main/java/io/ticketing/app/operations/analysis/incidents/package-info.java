/**
 * Decides who is woken. An incident is lasting harm to the clients of a pattern, as the account shows it. The findings only
 * explain it.
 */
@NullMarked
package io.ticketing.app.operations.analysis.incidents;

import org.jspecify.annotations.NullMarked;
