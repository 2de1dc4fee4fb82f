package io.ticketing.app.operations.platform.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.lang.foreign.MemorySegment;

/** While it is open, keeps the JVM from answering SIGQUIT with a thread dump in the middle of a child's output. */
final class QuietQuit implements AutoCloseable {
    private static final int SIGQUIT = 3;

    private final ForeignLibrary.Function signal;
    private final MemorySegment previous;

    QuietQuit() {
        ForeignLibrary library = ForeignLibrary.standard();
        signal = library.returningAddress("signal", JAVA_INT, ADDRESS);
        // The handler is a function without effect, because a child would inherit SIG_IGN.
        previous = signal.address(SIGQUIT, library.symbol("getpid"));
    }

    @Override
    public void close() {
        var _ = signal.address(SIGQUIT, previous);
    }
}
