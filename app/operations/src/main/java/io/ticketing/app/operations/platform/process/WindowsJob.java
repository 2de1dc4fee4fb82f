package io.ticketing.app.operations.platform.process;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A Windows job object that kills its processes when its handle is closed. Windows closes the handle when this JVM
 * ends, however it ends. This class is thread-safe.
 */
final class WindowsJob implements AutoCloseable {
    private static final int EXTENDED_LIMIT_INFORMATION = 9;
    /** The size of {@code JOBOBJECT_EXTENDED_LIMIT_INFORMATION} on 64-bit systems. */
    private static final int LIMITS_BYTES = 144;

    private static final int LIMIT_FLAGS_OFFSET = 16;
    private static final int KILL_ON_JOB_CLOSE = 0x2000;
    private static final int PROCESS_SET_QUOTA_AND_TERMINATE = 0x0101;

    private final ForeignLibrary kernel = new ForeignLibrary("kernel32");
    private final MemorySegment job = kernel.returningAddress("CreateJobObjectW", ADDRESS, ADDRESS)
            .address(MemorySegment.NULL, MemorySegment.NULL);
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private WindowsJob() {}

    /** Puts the process, and the children that it starts from now on, into a new job. Returns empty if Windows refuses. */
    static Optional<WindowsJob> containing(Process process) {
        WindowsJob created = new WindowsJob();
        if (created.setKillOnClose() && created.add(process)) {
            return Optional.of(created);
        }
        created.close();
        return Optional.empty();
    }

    private boolean setKillOnClose() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment limits = arena.allocate(LIMITS_BYTES, Long.BYTES);
            limits.set(JAVA_INT, LIMIT_FLAGS_OFFSET, KILL_ON_JOB_CLOSE);
            var setLimits = kernel.returningNumber("SetInformationJobObject", ADDRESS, JAVA_INT, ADDRESS, JAVA_INT);
            return setLimits.number(job, EXTENDED_LIMIT_INFORMATION, limits, LIMITS_BYTES) != 0;
        }
    }

    private boolean add(Process process) {
        MemorySegment handle = kernel.returningAddress("OpenProcess", JAVA_INT, JAVA_INT, JAVA_INT)
                .address(PROCESS_SET_QUOTA_AND_TERMINATE, 0, (int) process.pid());
        var assign = kernel.returningNumber("AssignProcessToJobObject", ADDRESS, ADDRESS);
        boolean isAdded = assign.number(job, handle) != 0;
        closeHandle(handle);
        return isAdded;
    }

    private void closeHandle(MemorySegment handle) {
        if (!ForeignLibrary.isNull(handle)) {
            var _ = kernel.returningNumber("CloseHandle", ADDRESS).number(handle);
        }
    }

    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            closeHandle(job);
        }
    }
}
