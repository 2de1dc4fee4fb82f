package io.ticketing.app.operations.platform;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs tasks in order on one daemon thread. Tasks that are submitted after shutdown are dropped silently, because the
 * window is closing by then.
 */
public final class SerialExecutor extends ThreadPoolExecutor {
    public SerialExecutor(String name) {
        super(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DiscardPolicy());
        setThreadFactory(Thread.ofPlatform().name(name).daemon().factory());
    }
}
