package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.operations.state.NodePair;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A fake for the controls of the local cluster. It returns the status set by the test and records the calls that it
 * gets.
 */
public final class FakeLab implements Lab {
    public final List<String> calls = new CopyOnWriteArrayList<>();
    public volatile LabStatus status = LabStatus.NONE;
    public volatile ApplicationStatus application = ApplicationStatus.NONE;

    FakeLab() {}

    @Override
    public LabStatus status() {
        return status;
    }

    @Override
    public void inject(PlacedFault fault) {
        calls.add(text(fault));
    }

    @Override
    public void undo(PlacedFault fault) {
        calls.add("undo " + text(fault));
    }

    private static String text(PlacedFault fault) {
        return fault.fault().label() + " " + fault.link().map(NodePair::name).orElse(Integer.toString(fault.slot()))
                + fault.delay().map(delay -> " " + delay.toMillis()).orElse("");
    }

    @Override
    public ApplicationStatus application() {
        return application;
    }

    @Override
    public void inject(ClientFault fault, int client) {
        calls.add(fault.label() + " " + client);
    }

    @Override
    public void undoClientFault(int faultId) {
        calls.add("undo " + faultId);
    }

    @Override
    public Optional<LabControls> controls() {
        return Optional.empty();
    }

    @Override
    public void stop() {
        calls.add("stop");
    }
}
