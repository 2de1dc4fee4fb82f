/** Scenarios: YAML files that send requests to a lock table and state the expected outcomes of each. */
@NullMarked
package io.ticketing.app.scenario;

import org.jspecify.annotations.NullMarked;
