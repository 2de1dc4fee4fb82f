/** Measures how soon a cluster recovers from killed nodes under load, for several launchers and for etcd. */
@NullMarked
package io.ticketing.benchmarks.recovery;

import org.jspecify.annotations.NullMarked;
