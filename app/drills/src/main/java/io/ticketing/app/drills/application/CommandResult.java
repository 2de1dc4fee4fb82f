package io.ticketing.app.drills.application;

/**
 * How the application's command or the check ended.
 *
 * @param command the command line, for display
 * @param exitCode the exit code, which counts only if the command {@linkplain Ending#EXITED exited} by itself
 * @param output the end of the command's standard output and error, or the reason why it could not be started
 */
public record CommandResult(String command, Ending ending, int exitCode, String output) {
    /** The ways in which a command can end. */
    public enum Ending {
        /** The command ended by itself. */
        EXITED,
        /** The drill stopped the command: the application after the last fault, or a check that took too long. */
        STOPPED,
        /** The command could not be started. */
        NOT_STARTED
    }

    /** Returns whether the command ended by itself with an exit code other than 0. */
    public boolean hasFailed() {
        return ending == Ending.EXITED && exitCode != 0;
    }
}
