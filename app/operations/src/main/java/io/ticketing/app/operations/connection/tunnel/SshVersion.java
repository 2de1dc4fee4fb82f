package io.ticketing.app.operations.connection.tunnel;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.TimeUnit;

/** Finds out whether the SSH client is OpenSSH 8.7 or later. This class is thread-safe. */
final class SshVersion {
    /** Older clients have no such setting, and refuse to start if it is passed. */
    static final String STAY_IN_FOREGROUND = "-oForkAfterAuthentication=no";

    private static final int TIMEOUT_SECONDS = 10;

    private final String ssh;
    private volatile boolean isKnownRecent;

    SshVersion(String ssh) {
        this.ssh = ssh;
    }

    /** Runs the client with {@code -V}, which checks the options before it and connects nowhere. */
    boolean isRecent() {
        if (!isKnownRecent && acceptsOption()) {
            isKnownRecent = true;
        }
        return isKnownRecent;
    }

    private boolean acceptsOption() {
        try {
            Process process = new ProcessBuilder(ssh, STAY_IN_FOREGROUND, "-V")
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            try {
                return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException reportedByTheLogin) {
            return false;
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
