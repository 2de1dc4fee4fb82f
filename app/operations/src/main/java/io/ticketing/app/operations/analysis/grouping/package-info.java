/** Learns which keys belong to one pattern, such as {@code user:*}. */
@NullMarked
package io.ticketing.app.operations.analysis.grouping;

import org.jspecify.annotations.NullMarked;
