package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.clients.ApplicationClients;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.drills.faults.clients.ClientFault;

/**
 * Watches the user's clients on the console's local cluster, and injects faults into them. This class is thread-safe.
 * It shares no lock with the nodes' faults, so the clients' lanes keep moving while a node restarts.
 */
final class LabApplication implements AutoCloseable {
    private static final long REFRESH_MILLIS = 200;

    private final ApplicationClients clients;
    private final ClickLog clicks = new ClickLog();
    private final RepeatingTask refreshes;
    private volatile ClientActivity activity = ClientActivity.NONE;

    LabApplication(ApplicationClients clients) {
        this.clients = clients;
        this.refreshes = new RepeatingTask(REFRESH_MILLIS, this::refresh);
    }

    ApplicationStatus status() {
        return new ApplicationStatus(clients.addresses(), activity, clicks.all());
    }

    private synchronized void refresh() {
        activity = clients.activity();
    }

    void inject(ClientFault fault, int client) {
        clicks.injected(clients.control().fault(clients.injectChosen(fault, client)), activity);
        refresh();
    }

    void undo(int faultId) {
        clients.control().undo(faultId);
        clicks.undone(clients.control().fault(faultId), System.nanoTime());
        refresh();
    }

    ClientControl control() {
        return clients.control();
    }

    /** Closes the application's connections, and resumes the processes that are paused. */
    @Override
    public void close() {
        refreshes.close();
        clients.close();
    }
}
