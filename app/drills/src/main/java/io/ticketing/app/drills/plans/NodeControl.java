package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.LocalFaults;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The nodes into which a {@link PlanPlayer} injects faults. */
public interface NodeControl {
    /** Returns the slot of the present leader, if there is one. */
    OptionalInt leader();

    /** Returns how many nodes lead or follow. */
    int running();

    /** Injects the fault, and returns the instant at which it began. */
    long inject(Fault fault, int slot) throws IOException;

    void undo(Fault fault, int slot) throws IOException, InterruptedException;

    /** Returns the nodes of a local cluster. */
    static NodeControl of(LocalFaults faults, Supplier<OptionalInt> leader, IntSupplier running) {
        return new NodeControl() {
            @Override
            public int running() {
                return running.getAsInt();
            }

            @Override
            public OptionalInt leader() {
                return leader.get();
            }

            @Override
            public long inject(Fault fault, int slot) throws IOException {
                return faults.inject(fault, slot).atNanos();
            }

            @Override
            public void undo(Fault fault, int slot) throws IOException, InterruptedException {
                faults.undo(fault, slot);
            }
        };
    }
}
