package io.ticketing.app.drills.faults.clients;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the process that owns a TCP connection on this machine. A lookup blocks. Use it from one thread. */
interface SocketOwners {
    /** Returns the pid of the process that connects from the first port to the second, if this user can see it. */
    Optional<Long> find(int localPort, int remotePort);

    static SocketOwners ofThisSystem() {
        Path proc = Path.of("/proc");
        return Files.exists(proc.resolve("net/tcp")) ? new ProcSocketOwners(proc) : new LsofSocketOwners();
    }
}
