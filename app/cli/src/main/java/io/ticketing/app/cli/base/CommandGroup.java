package io.ticketing.app.cli.base;

/** A command that only groups subcommands. */
public abstract class CommandGroup extends CommandPart implements Runnable {
    @Override
    public final void run() {
        throw usageError("A command is missing.");
    }
}
