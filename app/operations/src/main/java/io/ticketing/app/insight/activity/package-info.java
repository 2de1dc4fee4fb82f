/** The last hour of the whole server, for the charts of the overview. */
@NullMarked
package io.ticketing.app.insight.activity;

import org.jspecify.annotations.NullMarked;
