/** Scenarios: YAML files that send requests to a lock table and state the expected outcomes of each. */
@NullMarked
package io.ticketing.app.learn.lessons;

import org.jspecify.annotations.NullMarked;
