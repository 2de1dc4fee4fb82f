package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Turns the messages of OpenSSH, which it never translates, into problems with a next step. Each problem also quotes
 * the line of {@code ssh}, because only that line says whether a jump host or the destination has failed.
 */
final class SshMessages {
    private static final Pattern KEY_CHANGED = Pattern.compile("Host key for .* has changed|HOST IDENTIFICATION HAS");
    private static final Pattern KEY_UNKNOWN = Pattern.compile("Host key verification failed");
    private static final Pattern DENIED = Pattern.compile("Permission denied \\(|Too many authentication failures");
    private static final Pattern NO_SUCH_HOST = Pattern.compile("Could not resolve hostname");
    private static final Pattern PROHIBITED = Pattern.compile("open failed: administratively prohibited");
    private static final Pattern UNREACHABLE = Pattern.compile("ssh: connect to host ");
    private static final Pattern NOT_FORWARDED = Pattern.compile("open failed: ");
    private static final Pattern JUMP_FAILED = Pattern.compile("stdio forwarding failed");
    private static final Pattern HUNG = Pattern.compile("Timeout, server .* not responding");

    private SshMessages() {}

    static TunnelFailure explainExit(SshHost host, int exitCode, List<String> output) {
        // A login that worked logs every connection that it could not forward. Those lines do not explain its end.
        List<String> jumpOutput = has(JUMP_FAILED, output) ? output : List.of();
        Optional<Problem> permanent = quoting(KEY_CHANGED, output, AppProblem.of("tunnel.ssh.key.changed", host))
                .or(() -> quoting(KEY_UNKNOWN, output, AppProblem.of("tunnel.ssh.key.unknown", host)))
                .or(() -> quoting(DENIED, output, AppProblem.of("tunnel.ssh.denied", host)))
                .or(() -> quoting(PROHIBITED, jumpOutput, AppProblem.of("tunnel.ssh.jump.prohibited", host)));
        if (permanent.isPresent()) {
            return TunnelFailure.permanent(permanent.get());
        }
        return TunnelFailure.temporary(quoting(NO_SUCH_HOST, output, AppProblem.of("tunnel.ssh.unknown", host))
                .or(() -> quoting(UNREACHABLE, output, AppProblem.of("tunnel.ssh.unreachable", host)))
                .or(() -> quoting(NOT_FORWARDED, jumpOutput, AppProblem.of("tunnel.ssh.jump.failed", host)))
                .or(() -> quoting(HUNG, output, AppProblem.of("tunnel.ssh.hung", host)))
                .orElseGet(() -> ProgramOutput.quotedAfter(AppProblem.of("tunnel.ssh.ended", host, exitCode), output)));
    }

    /** Returns whether {@code ssh} has reported a connection that it could not forward. */
    static boolean reportsForwarding(List<String> output) {
        return has(NOT_FORWARDED, output);
    }

    /** Explains why a login that works has not forwarded a connection, from the lines that it has printed since. */
    static Problem explainForwarding(SshHost host, HostPort address, List<String> output) {
        Problem failed = AppProblem.of("tunnel.ssh.forward.failed", host, address);
        return quoting(PROHIBITED, output, AppProblem.of("tunnel.ssh.forward.prohibited", host, address))
                .or(() -> quoting(NOT_FORWARDED, output, failed))
                .orElse(failed);
    }

    private static boolean has(Pattern message, List<String> output) {
        return output.stream().anyMatch(message.asPredicate());
    }

    private static Optional<Problem> quoting(Pattern message, List<String> output, Problem problem) {
        return output.reversed().stream()
                .filter(message.asPredicate())
                .findFirst()
                // Without the channel's number, a failure that repeats is the same problem each time.
                .map(line -> ProgramOutput.quotedAfter(problem, List.of(line.replaceFirst("^channel \\d+: ", ""))));
    }
}
