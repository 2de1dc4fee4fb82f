package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One login with {@code ssh -N -D}, which opens a SOCKS proxy on a local port. */
final class SshLogin implements TunnelProgram {
    /**
     * Overrides the settings in a user's configuration that would break a tunnel. A shared connection would keep the
     * port open after our process has ended. A {@code LocalForward} whose port is taken must not end the login, and the
     * messages that explain a failure must not be switched off.
     */
    private static final List<String> OVERRIDES =
            List.of("ControlPersist=no", "ExitOnForwardFailure=no", "LogLevel=INFO", "ServerAliveCountMax=3");

    private static final List<String> WITHOUT_CONTROL_SOCKET =
            List.of("-oControlMaster=no", "-oControlPath=none", "-oClearAllForwardings=no");

    private final Tunnel.Ssh path;
    private final TunnelOptions options;
    private final SshVersion version;
    private final Answers answers;

    SshLogin(Tunnel.Ssh path, TunnelOptions options, SshVersion version, Answers answers) {
        this.path = path;
        this.options = options;
        this.version = version;
        this.answers = answers;
    }

    @Override
    public List<String> command(int localPort, Optional<Path> directory) {
        List<String> command = new ArrayList<>(List.of(options.ssh(), "-N", "-D", "127.0.0.1:" + localPort));
        command.addAll(directory
                .flatMap(ControlSocket::in)
                .map(ControlSocket::loginArguments)
                .orElse(WITHOUT_CONTROL_SOCKET));
        OVERRIDES.forEach(option -> command.add("-o" + option));
        command.add("-oServerAliveInterval=" + options.keepAliveSeconds());
        if (version.isRecent()) {
            command.add(SshVersion.STAY_IN_FOREGROUND);
        }
        if (directory.isEmpty()) {
            command.add("-oBatchMode=yes");
        }
        if (!path.jumps().isEmpty()) {
            command.addAll(List.of("-J", path.jumpText()));
        }
        SshHost destination = path.destination();
        destination.user().ifPresent(user -> command.addAll(List.of("-l", user)));
        destination.port().ifPresent(port -> command.addAll(List.of("-p", String.valueOf(port))));
        command.addAll(List.of("--", destination.host()));
        return command;
    }

    @Override
    public void requestPort(int localPort, Path directory) throws IOException, InterruptedException {
        Optional<ControlSocket> socket = ControlSocket.in(directory);
        if (socket.isPresent()) {
            socket.get().forwardIfLoggedIn(options.ssh(), "127.0.0.1:" + localPort);
        }
    }

    @Override
    public Optional<Answers> answers() {
        return Optional.of(answers);
    }

    @Override
    public Problem missing() {
        return AppProblem.of("tunnel.ssh.missing");
    }

    @Override
    public Problem notListening(long seconds, List<String> output) {
        return ProgramOutput.quotedAfter(AppProblem.of("tunnel.ssh.silent", path.destination(), seconds), output);
    }

    @Override
    public TunnelFailure ended(int exitCode, List<String> output) {
        return SshMessages.explainExit(path.destination(), exitCode, output);
    }
}
