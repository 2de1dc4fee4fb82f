package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.clients.ClickedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.protocol.HostPort;
import java.util.List;

/**
 * An immutable snapshot of the user's application on the local cluster.
 *
 * @param addresses the addresses for the application, in slot order. The console and its drills use other ports, so
 *     their traffic is no part of the activity.
 * @param clicked the faults of clients that the user has injected, oldest first
 */
public record ApplicationStatus(List<HostPort> addresses, ClientActivity activity, List<ClickedFault> clicked) {
    /** The status while no cluster runs. */
    public static final ApplicationStatus NONE = new ApplicationStatus(List.of(), ClientActivity.NONE, List.of());
}
