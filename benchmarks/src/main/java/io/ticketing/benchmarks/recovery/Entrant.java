package io.ticketing.benchmarks.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One of the contenders.
 *
 * @param name {@code etcd}, or else what the user calls this launcher of Ticketing
 * @param logs the directory in which the nodes' output is kept after the run
 */
record Entrant(String name, String program, Optional<Path> logs) {
    Service service(Service.Purpose purpose, Workspace workspace) {
        return name.equals("etcd")
                ? new EtcdService(program, purpose, workspace.directory())
                : new TicketingService(program, purpose, workspace.directory());
    }

    Cluster found(Workspace workspace, Service service, String phase) throws IOException, InterruptedException {
        Path directory = logs.orElse(workspace.directory());
        String prefix = name.replaceAll("\\W+", "_") + "-" + phase + "-node-";
        return Cluster.found(workspace, service, slot -> directory.resolve(prefix + slot + ".log"));
    }
}
