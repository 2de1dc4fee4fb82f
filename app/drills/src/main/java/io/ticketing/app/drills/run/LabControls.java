package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.Optional;

/**
 * The console's local cluster, for the player of a plan. Its faults are measured and recorded like clicked ones.
 *
 * @param origin the intent that has started the cluster
 * @param identity the fingerprint that clients need on wire 0.4
 * @param nodes its methods may block for seconds
 */
public record LabControls(
        Intent.StartLocalCluster origin,
        Optional<IdentityFingerprint> identity,
        NodeControl nodes,
        ClientControl clients) {}
