package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Pauses holders in the middle of their work, and resumes them. Call its methods with the given lock held. */
final class ClientPauses {
    private final Object lock;
    private final Machine machine;

    ClientPauses(Object lock, Machine machine) {
        this.lock = lock;
        this.machine = machine;
    }

    /** Pauses the holder after this time. If that fails or the holder releases first, the fault goes on waiting. */
    void aim(ArmedFault fault, Span.Holding hold, Duration delay) {
        Optional<ClientProcess> process = hold.connection.process.map(holder -> holder.description);
        if (process.isEmpty()) {
            fault.obstacle = Optional.of(AppProblem.of("client.noprocess"));
            return;
        }
        long pid = process.get().pid();
        long dueNanos = machine.nanos() + delay.toNanos();
        fault.aiming = true;
        machine.schedule(Duration.ZERO, () -> {
            Optional<Problem> refusal = machine.preparePause(pid);
            machine.schedule(Duration.ofNanos(dueNanos - machine.nanos()), () -> {
                synchronized (lock) {
                    fault.aiming = false;
                    if (fault.isWaiting()) {
                        fault.obstacle = refusal.or(() -> pause(fault, hold, pid));
                    }
                }
            });
        });
    }

    private Optional<Problem> pause(ArmedFault fault, Span.Holding hold, long pid) {
        long nowNanos = machine.nanos();
        if (!hold.isHeldAt(nowNanos)) {
            return Optional.of(AppProblem.of("client.quick"));
        }
        Optional<Problem> failure = machine.pause(pid);
        if (failure.isEmpty()) {
            Duration duration =
                    fault.order.duration().orElse(FaultTiming.PAUSE_OVERHANG.plusNanos(hold.leaseEndNanos - nowNanos));
            fault.hit(hold.connection, nowNanos, nowNanos + duration.toNanos());
            fault.pausedPid = OptionalLong.of(pid);
            machine.schedule(duration, () -> {
                synchronized (lock) {
                    resume(fault);
                }
            });
        }
        return failure;
    }

    /** Resumes the process, if the fault still pauses it. */
    void resume(ArmedFault fault) {
        fault.pausedPid.ifPresent(pid -> {
            machine.resume(pid);
            fault.endAt(machine.nanos());
        });
        fault.pausedPid = OptionalLong.empty();
    }
}
