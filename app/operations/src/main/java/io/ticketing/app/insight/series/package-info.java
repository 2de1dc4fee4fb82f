/** Figures over time: sliding windows, histograms, and which time was observed. */
@NullMarked
package io.ticketing.app.insight.series;

import org.jspecify.annotations.NullMarked;
