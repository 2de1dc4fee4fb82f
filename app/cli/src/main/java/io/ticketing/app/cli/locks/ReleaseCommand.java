package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.UnsignedArgument;
import io.ticketing.app.cli.base.connection.FirstConnection;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.protocol.Key;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing release}. */
@CommandLine.Command(
        name = "release",
        description = "Release a key, using the fencing token of its grant.",
        footer = "  ticketing release order:42 5012")
public final class ReleaseCommand extends BaseCommand {
    @Mixin
    private ServerOption server = new ServerOption();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private KeyArgument keyArgument = new KeyArgument();

    @Parameters(
            index = "1",
            paramLabel = "TOKEN",
            converter = UnsignedArgument.class,
            description = "The fencing token that acquire printed.")
    private long token;

    @Override
    protected ExitCode run() {
        Key key = keyArgument.read();
        CommandAudit audit = new CommandAudit(server, errors());
        FirstConnection connection = new FirstConnection();
        try (NettyTicketingClient client = server.openClient(connection)) {
            connection.settled().join();
            ReleaseOutcome outcome = audit.release(client, key, token);
            ExitCode code = keyArgument.withEscapeHint(outcomes(json).report(key, outcome));
            LostLockNotice.print(server, key, token, outcome, errors());
            return code;
        }
    }
}
