/**
 * Provides the building blocks of time series: sliding windows, histograms, and the record of which periods were
 * observed.
 */
@NullMarked
package io.ticketing.app.operations.analysis.series;

import org.jspecify.annotations.NullMarked;
