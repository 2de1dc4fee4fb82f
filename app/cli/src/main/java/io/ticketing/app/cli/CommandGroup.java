package io.ticketing.app.cli;

/** A command that only groups subcommands. */
abstract class CommandGroup extends CommandPart implements Runnable {
    @Override
    public final void run() {
        throw usageError("A command is missing.");
    }
}
