/** Compares a Ticketing cluster with Hazelcast, ZooKeeper or etcd under the same load in the same run. */
@NullMarked
package io.ticketing.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
