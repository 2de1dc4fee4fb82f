package io.ticketing.server.cluster;

/** Which replies wait until the log has committed their change. */
public enum Durability {
    /** Every reply waits. */
    EVERY_LEASE,
    /**
     * The grants and releases of short leases are answered first and logged afterwards. Only a single server may do this,
     * because each takeover can then make clients wait.
     */
    LONG_LEASES
}
