package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Program;
import io.ticketing.app.operations.analysis.findings.generator.Ticket;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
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

    private record Call(Request request, int leaseSeconds, Consumer<Hold> granted, Runnable failed) {}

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
        take(KeySet.of(Key.of(key)), waitSeconds, leaseSeconds, granted, failed);
    }

    void take(KeySet keys, int waitSeconds, int leaseSeconds, Consumer<Hold> granted, Runnable failed) {
        Call call = begin(keys.keys(), leaseSeconds, granted, failed);
        program.acquire(keys, waitSeconds, leaseSeconds, ticket -> serve(call, ticket), () -> fail(call));
    }

    /** Tries these keys in turn without waiting, and again after each pause, until it gets one or its time is up. */
    void poll(
            List<Key> keys,
            DoubleSupplier pauseSeconds,
            int waitSeconds,
            int leaseSeconds,
            Consumer<Hold> granted,
            Runnable failed) {
        tryFrom(0, begin(keys, leaseSeconds, granted, failed), pauseSeconds, world.nowSeconds() + waitSeconds);
    }

    private void tryFrom(int index, Call call, DoubleSupplier pauseSeconds, double deadline) {
        List<Key> keys = call.request().keys;
        if (index < keys.size()) {
            program.acquire(
                    KeySet.of(keys.get(index)),
                    0,
                    call.leaseSeconds(),
                    ticket -> serve(call, ticket),
                    () -> tryFrom(index + 1, call, pauseSeconds, deadline));
        } else if (world.nowSeconds() < deadline) {
            program.after(pauseSeconds.getAsDouble(), () -> tryFrom(0, call, pauseSeconds, deadline));
        } else {
            fail(call);
        }
    }

    private Call begin(List<Key> keys, int leaseSeconds, Consumer<Hold> granted, Runnable failed) {
        Request request = new Request(keys, world.nowSeconds());
        log.keys().addAll(keys);
        log.requests().add(request);
        waiting.add(request);
        return new Call(request, leaseSeconds, granted, failed);
    }

    private void serve(Call call, Ticket ticket) {
        end(call.request());
        Hold hold = new Hold(this, ticket, world.nowSeconds() + call.leaseSeconds());
        log.holdsByToken().put(ticket.token(), hold);
        working.add(hold);
        call.granted().accept(hold);
    }

    private void fail(Call call) {
        end(call.request());
        call.request().hasFailed = true;
        call.failed().run();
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
