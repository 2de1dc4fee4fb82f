package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Opens the SOCKS port of a login without the forwardings of the user's configuration, whose ports belong to the user's
 * own sessions. {@code ClearAllForwardings} also clears our {@code -D}, so that port is requested after the login,
 * through a private control socket.
 */
record ControlSocket(Path path) {
    /** A socket's path has at most 103 bytes on macOS, and {@code ssh} appends 17. It also expands some signs. */
    private static final Pattern USABLE = Pattern.compile("[\\w/.+-]{1,86}");

    private static final int TIMEOUT_SECONDS = 10;

    /** Returns a socket in a directory that only the user can enter, or empty if {@code ssh} cannot use that path. */
    static Optional<ControlSocket> in(Path directory) {
        return Optional.of(directory.resolve("c"))
                .filter(path -> USABLE.matcher(path.toString()).matches())
                .map(ControlSocket::new);
    }

    List<String> loginArguments() {
        return List.of("-oControlMaster=yes", "-oControlPath=" + path, "-oClearAllForwardings=yes");
    }

    /** Requests the port if the login has finished, and then removes the socket, so that nothing else can use it. */
    void forwardIfLoggedIn(String ssh, String localAddress) throws IOException, InterruptedException {
        if (!Files.exists(path)) {
            return;
        }
        Process request = new ProcessBuilder(
                        ssh, "-F", "/dev/null", "-S", path.toString(), "-O", "forward", "-D", localAddress, "unused")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            if (!request.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || request.exitValue() != 0) {
                throw new ProblemException(AppProblem.of("tunnel.ssh.listen", localAddress));
            }
        } finally {
            request.destroyForcibly();
            Files.deleteIfExists(path);
        }
    }
}
