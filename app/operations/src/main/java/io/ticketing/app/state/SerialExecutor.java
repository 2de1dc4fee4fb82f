package io.ticketing.app.state;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs tasks in order on one daemon thread. Tasks that come after its shutdown are dropped: the window is closing then. */
public final class SerialExecutor extends ThreadPoolExecutor {
    /** With a thread of this name. */
    public SerialExecutor(String name) {
        super(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DiscardPolicy());
        setThreadFactory(Thread.ofPlatform().name(name).daemon().factory());
    }
}
