package io.ticketing.server.raft;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LeaderState.StepDownReason;
import org.apache.ratis.server.leader.LogAppender;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Holds the threads of a running Ratis at places where Ratis has no hook for tests. */
final class RatisProbe {
    final RaftServer.Division division;

    RatisProbe(RaftNode node) {
        division = (RaftServer.Division) read(node, "division");
    }

    LogAppender appenderOf(int slot) {
        return StreamSupport.stream(((Iterable<?>) read(role("leaderState"), "senders")).spliterator(), false)
                .map(LogAppender.class::cast)
                .filter(appender -> appender.getFollowerId().equals(RaftPeers.idOf(slot)))
                .findFirst()
                .orElseThrow();
    }

    static boolean isWaiting(LogAppender appender) {
        Thread thread = (Thread) read(read(appender, "daemon"), "daemon");
        return thread.getState() == Thread.State.TIMED_WAITING && isIn(thread.getStackTrace(), "await");
    }

    /** Returns the owner of the thread that applies committed entries. */
    Object updater() {
        return ((Supplier<?>) read(read(division, "state"), "stateMachineUpdater")).get();
    }

    /** Returns the monitor that the election's thread takes at the end of each round. */
    Object electionMonitor() {
        return read(role("leaderElection"), "server");
    }

    /** Does what the leader's own thread does when a follower reports a later term. That thread holds the monitor. */
    void stepDown(long term) {
        Object leader = role("leaderState");
        ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(leader.getClass(), "stepDown", long.class, StepDownReason.class)
                        .orElseThrow(),
                leader,
                term,
                StepDownReason.HIGHER_TERM);
    }

    /**
     * Runs the hook on the caller's thread after each call of a method on the object in the owner's field. The hook gets
     * the names of the calling methods, innermost first.
     */
    static void afterCall(Object owner, String fieldName, String methodName, Consumer<List<String>> hook)
            throws IllegalAccessException {
        Field field = fieldOf(owner, fieldName);
        Object real = field.get(owner);
        Class<?>[] types = {field.getType()};
        field.set(owner, Proxy.newProxyInstance(types[0].getClassLoader(), types, (_, method, arguments) -> {
            try {
                Object result = method.invoke(real, arguments);
                if (method.getName().equals(methodName)) {
                    hook.accept(callersInRatis());
                }
                return result;
            } catch (InvocationTargetException failed) {
                throw failed.getCause();
            }
        }));
    }

    private static List<String> callersInRatis() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> frame.getClassName().startsWith("org.apache.ratis."))
                        .map(StackWalker.StackFrame::getMethodName)
                        .toList());
    }

    static Thread awaitThreadIn(String method, Thread.State state) {
        return await().until(() -> threadsIn(method, state), threads -> !threads.isEmpty())
                .getFirst();
    }

    private static List<Thread> threadsIn(String method, Thread.State state) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getState() == state && isIn(thread.getValue(), method))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isIn(StackTraceElement[] stack, String method) {
        return Arrays.stream(stack).anyMatch(frame -> frame.getMethodName().equals(method));
    }

    private Object role(String name) {
        return ((AtomicReference<?>) read(read(division, "role"), name)).get();
    }

    private static Object read(Object owner, String name) {
        return ReflectionSupport.tryToReadFieldValue(fieldOf(owner, name), owner)
                .getOrThrow(IllegalStateException::new);
    }

    private static Field fieldOf(Object owner, String name) {
        Field field = ReflectionSupport.findFields(
                        owner.getClass(), each -> each.getName().equals(name), HierarchyTraversalMode.BOTTOM_UP)
                .getFirst();
        field.setAccessible(true);
        return field;
    }
}
