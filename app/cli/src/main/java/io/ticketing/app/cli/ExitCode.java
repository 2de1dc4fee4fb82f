package io.ticketing.app.cli;

/** How a command ended, for scripts. Source: {@code docs/command-line.md}, exit codes. */
public enum ExitCode {
    /** Granted, released, printed, or stopped as asked. */
    OK(0),
    /** A bug: the message says what to report. */
    BUG(1),
    /** A wrong flag, value or file, a server that cannot start with these settings or data, or output that could not be written whole. */
    USAGE(2),
    /** The wait ended before the lock was free. */
    TIMED_OUT(3),
    /** A limit of the server is reached. */
    BUSY(4),
    /** The token is not the current one, or nobody holds the key: nothing was released. */
    NOT_CURRENT(5),
    /** No connection, or the server refused it. */
    NO_CONNECTION(6),
    /** The request was sent and no reply came. */
    UNKNOWN(7),
    /** The operator said no. */
    DECLINED(8),
    /** The command that ran while the lock was held did not end with 0. */
    COMMAND_FAILED(9),
    /** Out of memory, or a server had to stop or cannot start yet, as with a full disk. Starting it again may help. */
    BROKEN(10),
    /** A drill or a check found what no lock service may do. */
    VIOLATED(11),
    /** A threshold was passed while it was watched, or a diagnosis has a critical finding or a warning. */
    ALARM(12),
    /** A drill or a check found nothing wrong, but could not look at everything; or a copy of locks may be incomplete. */
    UNCHECKED(13);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    /** For the operating system. */
    public int number() {
        return number;
    }
}
