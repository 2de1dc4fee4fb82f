/** The benchmarks that {@code ./bench} runs. They are not part of the product. See {@code docs/benchmarks.md}. */
@NullMarked
package io.ticketing.benchmarks;

import org.jspecify.annotations.NullMarked;
