package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Pauses the processes of clients, and resumes them. Call its methods with the given lock held. */
final class ClientPauses {
    /** A parent such as {@code ticketing acquire} would otherwise end its command before that can write late. */
    private static final Duration HEAD_START = Duration.ofMillis(300);

    private static final Duration LOOKUP_INTERVAL = Duration.ofMillis(5);

    private final Object lock;
    private final Machine machine;
    private final ProcessTable processes;

    ClientPauses(Object lock, Machine machine, ProcessTable processes) {
        this.lock = lock;
        this.machine = machine;
        this.processes = processes;
    }

    /** Pauses the holder after this time. If that fails or the holder releases first, the fault goes on waiting. */
    void aim(ArmedFault fault, Span.Holding hold, Duration delay) {
        Optional<ClientProcess> process = hold.connection.process.map(holder -> holder.description);
        if (process.isEmpty() && !hold.connection.anonymous) {
            aimAfterLookup(fault, hold, delay);
            return;
        }
        if (process.isEmpty()) {
            fault.obstacle = Optional.of(AppProblem.of("client.noprocess"));
            return;
        }
        long pid = process.get().pid();
        long dueNanos = machine.nanos() + delay.toNanos();
        fault.aiming = true;
        machine.schedule(Duration.ZERO, () -> {
            Optional<Problem> refusal = machine.preparePause(pid);
            after(Duration.ofNanos(dueNanos - machine.nanos()), () -> {
                fault.aiming = false;
                if (fault.isWaiting()) {
                    fault.obstacle = refusal.or(() -> pause(fault, hold, pid));
                }
            });
        });
    }

    /** A new process that does not have to wait gets its grant sooner than it is found. */
    private void aimAfterLookup(ArmedFault fault, Span.Holding hold, Duration delay) {
        fault.aiming = true;
        after(LOOKUP_INTERVAL, () -> {
            fault.aiming = false;
            if (fault.isWaiting()) {
                aim(fault, hold, delay.minus(LOOKUP_INTERVAL));
            }
        });
    }

    private Optional<Problem> pause(ArmedFault fault, Span.Holding hold, long pid) {
        long nowNanos = machine.nanos();
        if (!hold.isHeldAt(nowNanos)) {
            return Optional.of(AppProblem.of("client.quick"));
        }
        PausedWork work = new PausedWork(lock, machine, processes, pid);
        Optional<Problem> failure = work.pause();
        if (failure.isEmpty()) {
            Duration duration =
                    fault.order.duration().orElse(FaultTiming.PAUSE_OVERHANG.plusNanos(hold.leaseEndNanos - nowNanos));
            fault.hit(hold, nowNanos, nowNanos + duration.toNanos());
            fault.paused = Optional.of(work);
            after(duration, () -> resume(fault));
        }
        return failure;
    }

    /** Pauses the process as soon as possible, if it may be paused and that is still wanted. It sets no end. */
    void pauseWhile(BooleanSupplier isWanted, ArmedFault fault, long pid, Runnable onPause) {
        machine.schedule(Duration.ZERO, () -> {
            boolean isAllowed = machine.preparePause(pid).isEmpty();
            synchronized (lock) {
                PausedWork work = new PausedWork(lock, machine, processes, pid);
                if (isAllowed && isWanted.getAsBoolean() && work.pause().isEmpty()) {
                    fault.paused = Optional.of(work);
                    onPause.run();
                }
            }
        });
    }

    /** Resumes what the fault still pauses: first the descendants, and a moment later the client's own process. */
    void resume(ArmedFault fault) {
        if (fault.paused.isPresent() && fault.paused.get().resumeDescendants()) {
            after(HEAD_START, () -> resumeAtOnce(fault));
        } else {
            resumeAtOnce(fault);
        }
    }

    void resumeAtOnce(ArmedFault fault) {
        fault.paused.ifPresent(work -> {
            work.resumeAll();
            fault.endAt(machine.nanos());
        });
        fault.paused = Optional.empty();
    }

    /** Runs the task after this time, with the lock held. */
    void after(Duration delay, Runnable task) {
        machine.schedule(delay, () -> {
            synchronized (lock) {
                task.run();
            }
        });
    }
}
