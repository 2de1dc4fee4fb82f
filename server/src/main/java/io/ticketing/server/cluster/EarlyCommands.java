package io.ticketing.server.cluster;

import io.ticketing.server.lock.Command;
import java.util.ArrayDeque;
import java.util.List;

/**
 * What comes to a node that was elected and does not lead yet: it waits there for some milliseconds, in order. Told to ask again,
 * its clients would wait longer. Used on the loop only.
 */
final class EarlyCommands {
    private static final int MOST = 16_384;

    private final ArrayDeque<Command> waiting = new ArrayDeque<>();
    private boolean open;

    /** From now on commands wait here. */
    void open() {
        open = true;
    }

    /** Whether the command waits here now; else it is for somebody else. That a client has gone is always noted. */
    boolean take(Command command) {
        boolean hasRoom =
                switch (command) {
                    case Command.Disconnect _ -> true;
                    case Command.Request _, Command.ReturnGrant _, Command.Advance _, Command.Sweep _ ->
                        waiting.size() < MOST;
                };
        return open && hasRoom && waiting.add(command);
    }

    /** No more commands wait here; returns those that did. */
    List<Command> close() {
        open = false;
        List<Command> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }
}
