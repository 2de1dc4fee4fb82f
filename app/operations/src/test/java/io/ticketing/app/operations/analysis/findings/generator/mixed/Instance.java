package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Program;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;

/** One process of an application. It writes its requests and holds into the application's log. */
final class Instance {
    /** The position in the application, which a replacement inherits. */
    final int slot;

    final Program program;
    private final World world;
    private final ClientLog log;
    private final List<Request> waiting = new ArrayList<>();
    private final List<Hold> working = new ArrayList<>();
    private boolean takesWork = true;

    Instance(int slot, Program program, World world, ClientLog log) {
        this.slot = slot;
        this.program = program;
        this.world = world;
        this.log = log;
        program.stayConnected();
    }

    /** Begins new work after a pause, unless the process is shutting down by then. */
    void next(double pauseSeconds, Runnable work) {
        program.after(pauseSeconds, () -> {
            if (takesWork) {
                work.run();
            }
        });
    }

    /** Begins new work after each pause, whether or not earlier work has finished. */
    void every(DoubleSupplier pauseSeconds, Runnable work) {
        next(pauseSeconds.getAsDouble(), () -> {
            work.run();
            every(pauseSeconds, work);
        });
    }

    void take(String key, int waitSeconds, int leaseSeconds, Consumer<Hold> granted, Runnable failed) {
        Request request = new Request(world.nowSeconds());
        log.keys().add(Key.of(key));
        log.requests().add(request);
        waiting.add(request);
        program.acquire(
                key,
                waitSeconds,
                leaseSeconds,
                ticket -> {
                    end(request);
                    Hold hold = new Hold(this, ticket, world.nowSeconds() + leaseSeconds);
                    log.holdsByToken().put(ticket.token(), hold);
                    working.add(hold);
                    granted.accept(hold);
                },
                () -> {
                    end(request);
                    request.hasFailed = true;
                    failed.run();
                });
    }

    private void end(Request request) {
        request.ended = world.nowSeconds();
        waiting.remove(request);
    }

    void releaseAfter(double seconds, Hold hold, Runnable done) {
        program.after(
                seconds,
                () -> program.release(hold.ticket, () -> {
                    hold.ended = Math.min(hold.ended, world.nowSeconds());
                    working.remove(hold);
                    done.run();
                }));
    }

    /** Leaves the key to its lease on purpose. It is needed until then, even if this process ends. */
    void leave(Hold hold) {
        working.remove(hold);
    }

    /** Stops working under the key without releasing it. */
    void abandon(Hold hold) {
        hold.abandoned = world.nowSeconds();
        working.remove(hold);
    }

    List<Hold> holds() {
        return List.copyOf(working);
    }

    /** Finishes the work that has begun, and then exits. */
    void drain() {
        takesWork = false;
        if (waiting.isEmpty() && working.isEmpty()) {
            exit();
        } else {
            program.after(0.5, this::drain);
        }
    }

    void exit() {
        holds().forEach(this::abandon);
        List.copyOf(waiting).forEach(this::end);
        program.exit();
    }
}
