/** Benchmarks of the console: responsiveness, large tables and leaks. */
@NullMarked
package io.ticketing.benchmarks.console;

import org.jspecify.annotations.NullMarked;
