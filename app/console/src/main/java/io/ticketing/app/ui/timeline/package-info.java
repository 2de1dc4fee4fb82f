/** What was when: the holds and waits of one key, or of one owner over all its keys, as bars over time. */
@NullMarked
package io.ticketing.app.ui.timeline;

import org.jspecify.annotations.NullMarked;
