package io.ticketing.app.cli.base;

/** The exit codes of all commands. See {@code docs/command-line.md}. */
public enum ExitCode {
    /** The command succeeded, or stopped on request. */
    OK(0),
    /** The program has a bug. The message contains what to report. */
    BUG(1),
    /**
     * A flag, value or file is invalid, a server cannot start with its settings or data, or the output could not be
     * written completely.
     */
    USAGE(2),
    /** The wait timed out before the lock was free. */
    TIMED_OUT(3),
    /** The server has reached one of its limits. */
    BUSY(4),
    /** Nothing was released, because the token is not the current one or the key is not held, or no lock matched. */
    NOT_CURRENT(5),
    /** The server is unreachable or refused the connection. */
    NO_CONNECTION(6),
    /** The request was sent, but no reply arrived. */
    UNKNOWN(7),
    /** The user did not confirm. */
    DECLINED(8),
    /** The command that ran under a lock or in a drill exited with a code other than 0. */
    COMMAND_FAILED(9),
    /**
     * The process ran out of memory, or a server had to stop or cannot start yet, for example because the disk is full.
     * A restart may help.
     */
    BROKEN(10),
    /** A drill or a check found a violation of the lock service's guarantees, or an application failed its drill. */
    VIOLATED(11),
    /** A watched threshold was exceeded, or the diagnosis reported a critical problem or a warning. */
    ALARM(12),
    /**
     * A drill or a check found no violation but could not check everything, or the locks copied from a server may be
     * incomplete.
     */
    UNCHECKED(13);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    /** Returns the exit status of the process. */
    public int number() {
        return number;
    }
}
