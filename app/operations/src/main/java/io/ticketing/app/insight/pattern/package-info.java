/** Groups keys by what they share when their ids are taken out, and keeps statistics of each group. */
@NullMarked
package io.ticketing.app.insight.pattern;

import org.jspecify.annotations.NullMarked;
