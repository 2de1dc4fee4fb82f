package io.ticketing.app.drills.faults.clients;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Finds the process that owns a TCP connection on this machine. A lookup blocks. Use it from one thread. */
interface SocketOwners {
    /** A connection, as seen by the process that opened it. */
    record Ports(int local, int remote) {}

    /** Returns the pids of those owners that this user can see. Many connections take hardly longer than one. */
    Map<Ports, Long> find(Set<Ports> connections);

    static SocketOwners ofThisSystem() {
        Path proc = Path.of("/proc");
        return Files.exists(proc.resolve("net/tcp")) ? new ProcSocketOwners(proc) : new LsofSocketOwners();
    }
}
