package io.ticketing.app.drill;

import io.ticketing.app.localcluster.FileChannelHook;
import java.io.IOException;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import org.jspecify.annotations.Nullable;

/** Makes a running process wait before every flush of a file, as a slow disk does. */
public final class SlowFlushes {
    private static @Nullable FileChannelHook slow;

    private SlowFlushes() {}

    /** From now on each flush of this process takes so much longer; 0 for not at all. */
    static void set(long processId, long millis) throws IOException {
        Agents.load(processId, SlowFlushes.class, Long.toString(millis));
    }

    /** Called by Java in the process that is to be slow. */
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
