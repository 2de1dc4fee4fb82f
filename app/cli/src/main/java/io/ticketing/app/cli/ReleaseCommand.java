package io.ticketing.app.cli;

import io.ticketing.app.intent.RequestStatuses;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ticketing release}. */
@CommandLine.Command(
        name = "release",
        description = "Release a key with the token of its grant.",
        footerHeading = "%nExample:%n",
        footer = "  ticketing release order:42 5012")
final class ReleaseCommand extends BaseCommand {
    @Mixin
    private ServerOption server = new ServerOption();

    @Option(names = "--json", description = "Print JSON.")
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
    ExitCode run() {
        Key key = keyArgument.read();
        Audit audit = new Audit(server, errors());
        try (NettyTicketingClient client = server.openClient()) {
            audit.releases(key, token);
            ReleaseOutcome outcome =
                    client.release(new ReleaseRequest(KeySet.of(key), token)).join();
            audit.ended(RequestStatuses.release(outcome));
            return keyArgument.explained(outcomes(json).tell(key, outcome));
        }
    }
}
