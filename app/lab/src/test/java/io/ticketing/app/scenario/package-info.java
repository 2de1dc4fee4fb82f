@NullMarked
package io.ticketing.app.scenario;

import org.jspecify.annotations.NullMarked;
