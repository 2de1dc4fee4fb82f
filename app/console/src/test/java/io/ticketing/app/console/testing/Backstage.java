package io.ticketing.app.console.testing;

import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.recording.replay.Replay;
import io.ticketing.app.operations.state.Store;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.platform.commons.function.Try;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The threads and pauses between a stimulus and one window. They are found by following the window's fields once, so
 * the console needs no hooks for tests. A real server, a timer, a scheduled executor, and a thread or an executor that is
 * created later or kept in a collection are not covered.
 */
final class Backstage {
    /** The classes that pause between two updates of the screen, and the field in which each notes its last update. */
    private static final Map<Class<?>, String> PAUSES = Map.of(
            type("io.ticketing.app.console.views.keys.OrderSchedule"), "begunNanos",
            type("io.ticketing.app.console.views.timeline.TimelineChart"), "refreshedNanos");

    /** It reads a whole recording for the marks on the slider, which takes many seconds and interests few tests. */
    private static final Class<?> LONG_SEARCH = type("io.ticketing.app.operations.recording.replay.RecordedFindings");

    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final ClassValue<List<Field>> REFERENCES = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.of(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive())
                    .filter(Field::trySetAccessible)
                    .toList();
        }
    };

    private final List<Object> paused = new ArrayList<>();
    private final List<ExecutorService> executors = new ArrayList<>();
    private final List<LiveAnalysis> analyses = new ArrayList<>();
    private final List<Replay> replays = new ArrayList<>();
    private final List<AnalysisRequest> requests = new ArrayList<>();
    private final AtomicLong steps = new AtomicLong();
    private List<?> answered = List.of();
    private long analysedSteps;

    private Backstage(ConsoleWindow window) {
        collect(window, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Call it on the JavaFX thread. */
    static Backstage of(ConsoleWindow window) {
        return (Backstage) window.getProperties().computeIfAbsent(Backstage.class, _ -> new Backstage(window));
    }

    private void collect(Object part, Set<Object> seen) {
        if (part == null || !seen.add(part) || LONG_SEARCH.isInstance(part)) {
            return;
        }
        switch (part) {
            case ScheduledExecutorService _ -> {}
            case ExecutorService executor -> executors.add(executor);
            case LiveAnalysis analysis -> analyses.add(analysis);
            case Replay replay -> replays.add(replay);
            case AnalysisRequest request -> requests.add(request);
            case Store store -> countSteps(store, steps);
            default -> {}
        }
        if (PAUSES.containsKey(part.getClass())) {
            paused.add(part);
        }
        String name = part.getClass().getName();
        if (name.startsWith("io.ticketing.app.console.") || name.startsWith("io.ticketing.app.operations.")) {
            REFERENCES.get(part.getClass()).forEach(field -> collect(read(part, field), seen));
        }
    }

    /** The store may outlive the window, so its listener must not refer to this object. */
    private static void countSteps(Store store, AtomicLong steps) {
        var _ = store.listen((_, _) -> steps.incrementAndGet());
    }

    /** Lets the next tick update the views that would otherwise wait. Call it on the JavaFX thread. */
    void endPauses() throws IllegalAccessException {
        for (Object part : paused) {
            field(part, PAUSES.get(part.getClass())).setLong(part, System.nanoTime() - LONGEST_PAUSE_NANOS);
        }
    }

    /** Waits for the work that the threads have been given. Returns a value that changes whenever they have done any. */
    synchronized Object finishWork() {
        List<Long> tasks = executors.stream().map(Fence::pass).toList();
        List<?> asked = requests.stream()
                .map(request -> List.of(request.query(), request.thresholds()))
                .toList();
        boolean isAskedAnew = !asked.equals(answered);
        replays.forEach(replay -> finish(replay, isAskedAnew));
        long stepsNow = steps.get();
        if (isAskedAnew || stepsNow != analysedSteps) {
            analyses.forEach(analysis -> Fence.waitFor(() -> publishIfResting(analysis)));
        }
        answered = asked;
        analysedSteps = stepsNow;
        return List.of(tasks, asked, stepsNow);
    }

    /** A resting replay would notice a new query only after its pause. */
    private static void finish(Replay replay, boolean isAskedAnew) {
        @SuppressWarnings("unchecked") // The field has this type.
        Queue<Runnable> tasks = (Queue<Runnable>) read(replay, "tasks");
        if (read(replay, "thread") instanceof Thread thread) {
            if (isAskedAnew) {
                tasks.add(() -> {});
            }
            Fence.waitFor(() -> !thread.isAlive() || (tasks.isEmpty() && isResting(thread)));
        }
    }

    /**
     * Runs the checks and publishes the results without the analysis's pauses, or else a test would see a finding only
     * by chance. The thread rests only on the monitor of an empty backlog, so it has seen every update, and cannot go on
     * while the monitor is held here.
     */
    private static boolean publishIfResting(LiveAnalysis analysis) {
        Thread thread = (Thread) read(analysis, "thread");
        Object fed = read(analysis, "fed");
        synchronized (read(fed, "backlog")) {
            if (!isResting(thread) || !fed.equals(read(analysis, "fed"))) {
                return !thread.isAlive();
            }
            long nowNanos = ((LongSupplier) read(analysis, "nanoTime")).getAsLong();
            ((Analysis) read(fed, "analysis")).diagnoseNow(nowNanos);
            ReflectionSupport.invokeMethod(
                    ReflectionSupport.findMethod(LiveAnalysis.class, "publish", fed.getClass(), long.class)
                            .orElseThrow(),
                    analysis,
                    fed,
                    nowNanos);
            return true;
        }
    }

    private static boolean isResting(Thread thread) {
        return thread.getState() == Thread.State.TIMED_WAITING;
    }

    /** Some of these classes are not public. One that was renamed fails here, instead of being overlooked. */
    private static Class<?> type(String name) {
        return ReflectionSupport.tryToLoadClass(name).getOrThrow(IllegalStateException::new);
    }

    private static Object read(Object owner, String name) {
        return read(owner, field(owner, name));
    }

    private static Object read(Object owner, Field field) {
        return ReflectionSupport.tryToReadFieldValue(field, owner).getOrThrow(IllegalStateException::new);
    }

    private static Field field(Object owner, String name) {
        return Try.call(() -> ReflectionSupport.makeAccessible(owner.getClass().getDeclaredField(name)))
                .getOrThrow(IllegalStateException::new);
    }
}
