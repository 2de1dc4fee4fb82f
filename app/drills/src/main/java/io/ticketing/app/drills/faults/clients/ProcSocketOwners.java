package io.ticketing.app.drills.faults.clients;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the owner of a connection in Linux's {@code /proc}: first the socket's inode, then a process that has it open. */
final class ProcSocketOwners implements SocketOwners {
    private static final int LOCAL_COLUMN = 1;
    private static final int REMOTE_COLUMN = 2;
    private static final int INODE_COLUMN = 9;

    private final Path proc;
    private final Set<Long> earlierOwners = new LinkedHashSet<>();

    ProcSocketOwners(Path proc) {
        this.proc = proc;
    }

    @Override
    public Optional<Long> find(int localPort, int remotePort) {
        return inode("net/tcp", localPort, remotePort)
                .or(() -> inode("net/tcp6", localPort, remotePort))
                .flatMap(inode -> owner("socket:[" + inode + "]"));
    }

    private Optional<String> inode(String table, int localPort, int remotePort) {
        String local = String.format(Locale.ROOT, ":%04X", localPort);
        String remote = String.format(Locale.ROOT, ":%04X", remotePort);
        try (Stream<String> lines = Files.lines(proc.resolve(table))) {
            return lines.filter(line -> line.contains(local))
                    .map(line -> line.strip().split(" +", -1))
                    .filter(row -> row.length > INODE_COLUMN
                            && row[LOCAL_COLUMN].endsWith(local)
                            && row[REMOTE_COLUMN].endsWith(remote))
                    .map(row -> row[INODE_COLUMN])
                    // A closed connection lingers in the table without an inode.
                    .filter(inode -> !inode.equals("0"))
                    .findFirst();
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Tries the owners of earlier connections first. During a failover, a client's connection may close sooner than all
     * processes can be searched, and would then be shown as a client of its own.
     */
    private Optional<Long> owner(String socket) {
        earlierOwners.removeIf(pid -> !Files.exists(proc.resolve(pid.toString())));
        Optional<Long> owner = earlierOwners.stream()
                .filter(pid -> hasOpen(pid, socket))
                .findFirst()
                .or(() -> anyOwner(socket))
                .map(pid -> eldestOwner(pid, socket));
        owner.ifPresent(earlierOwners::add);
        return owner;
    }

    /** A forked child inherits its parent's sockets, but the client is the process that connected. */
    private long eldestOwner(long pid, String socket) {
        return parentOf(pid)
                .filter(parent -> hasOpen(parent, socket))
                .map(parent -> eldestOwner(parent, socket))
                .orElse(pid);
    }

    private static Optional<Long> parentOf(long pid) {
        return ProcessHandle.of(pid).flatMap(ProcessHandle::parent).map(ProcessHandle::pid);
    }

    private boolean hasOpen(long pid, String socket) {
        return entries(proc.resolve(pid + "/fd")).stream().anyMatch(link -> pointsTo(link, socket));
    }

    /** Tries the highest pids first, because the clients of a drill were started recently. */
    private Optional<Long> anyOwner(String socket) {
        return entries(proc).stream()
                .map(directory -> String.valueOf(directory.getFileName()))
                .filter(name -> name.chars().allMatch(Character::isDigit))
                .map(Long::valueOf)
                .sorted(Comparator.reverseOrder())
                .filter(pid -> hasOpen(pid, socket))
                .findFirst();
    }

    private static List<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (IOException | UncheckedIOException endedOrForeign) {
            return List.of();
        }
    }

    private static boolean pointsTo(Path link, String socket) {
        try {
            return Files.readSymbolicLink(link).toString().equals(socket);
        } catch (IOException closed) {
            return false;
        }
    }
}
