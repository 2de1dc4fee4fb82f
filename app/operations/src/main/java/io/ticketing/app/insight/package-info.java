/** Works out of the events and keys of a server which keys are contended, who waits for whom, and what was when. Knows no screen. */
@NullMarked
package io.ticketing.app.insight;

import org.jspecify.annotations.NullMarked;
