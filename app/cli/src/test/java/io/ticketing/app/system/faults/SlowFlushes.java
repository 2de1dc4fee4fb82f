package io.ticketing.app.system.faults;

import io.ticketing.app.drills.cluster.FileChannelHook;
import java.io.IOException;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import org.jspecify.annotations.Nullable;

/** A Java agent that makes a running process wait before every file flush, to simulate a slow disk. */
public final class SlowFlushes {
    private static @Nullable FileChannelHook slow;

    private SlowFlushes() {}

    /** Delays each later flush of this process by {@code millis}; 0 removes the delay. */
    static void set(long processId, long millis) throws IOException {
        Agents.load(processId, SlowFlushes.class, Long.toString(millis));
    }

    /** Installs the delay. The JVM calls it in the target process. */
    public static synchronized void agentmain(String millis, Instrumentation process)
            throws ClassNotFoundException, UnmodifiableClassException {
        if (slow != null) {
            process.removeTransformer(slow);
        }
        slow = FileChannelHook.install(process, FileChannelHook.FORCE, code -> {
            if (Long.parseLong(millis) > 0) {
                code.loadConstant(Long.parseLong(millis))
                        .invokestatic(ClassDesc.of("java.lang.Thread"), "sleep", MethodTypeDesc.ofDescriptor("(J)V"));
            }
        });
    }
}
