/** Which nodes are absent, for the findings and the alarms alike. */
@NullMarked
package io.ticketing.app.operations.analysis.nodes;

import org.jspecify.annotations.NullMarked;
