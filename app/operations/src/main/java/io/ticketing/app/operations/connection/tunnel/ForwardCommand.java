package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The user's command that forwards a local port to one address. */
record ForwardCommand(String template, HostPort address) implements TunnelProgram {
    ForwardCommand {
        SafeHost.check(address.host());
    }

    @Override
    public List<String> command(int localPort, Optional<Path> directory) {
        return CommandTemplate.fill(template, address, localPort);
    }

    @Override
    public Optional<Answers> answers() {
        return Optional.empty();
    }

    @Override
    public Problem missing() {
        return AppProblem.of("tunnel.command.missing", program());
    }

    @Override
    public Problem notListening(long seconds, List<String> output) {
        return ProgramOutput.quotedAfter(AppProblem.of("tunnel.command.silent", program(), address, seconds), output);
    }

    @Override
    public TunnelFailure ended(int exitCode, List<String> output) {
        return TunnelFailure.temporary(
                ProgramOutput.quotedAfter(AppProblem.of("tunnel.command.ended", program(), address, exitCode), output));
    }

    private String program() {
        return CommandTemplate.program(template);
    }
}
