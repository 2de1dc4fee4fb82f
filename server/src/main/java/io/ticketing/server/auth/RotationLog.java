package io.ticketing.server.auth;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.ticketing.protocol.ClientToken;
import io.ticketing.secret.FinalLineBreak;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs which tokens open connections use, for each name that has several tokens. The operator of a rotation can then
 * see when the old token may be removed. Only one thread may use it.
 */
final class RotationLog {
    private static final Logger LOG = LoggerFactory.getLogger(RotationLog.class);

    /** Limits the log to a line in ten seconds, however often clients come and go. */
    static final int CHECKS_BETWEEN_LINES = 10;

    private String lastLine = "";
    private int checksToSkip;

    void check(TokenDirectory.Usable tokens, AuthenticatedConnections connections) {
        if (checksToSkip > 0) {
            checksToSkip--;
            return;
        }
        String line = describe(tokens.byFile(), connections.tokensInUse());
        if (!line.isEmpty() && !line.equals(lastLine)) {
            LOG.info("client tokens in rotation: {}", line);
            checksToSkip = CHECKS_BETWEEN_LINES - 1;
        }
        lastLine = line;
    }

    private static String describe(Map<String, Credential> byFile, Set<ClientToken> inUse) {
        Map<String, Long> filesOfName = byFile.values().stream().collect(groupingBy(Credential::name, counting()));
        return byFile.entrySet().stream()
                .filter(file -> filesOfName.getOrDefault(file.getValue().name(), 0L) > 1)
                .map(file -> file.getKey()
                        + (isAmong(file.getValue().token(), inUse) ? " has connections" : " has no connection"))
                .collect(joining(", "));
    }

    /** A connection that is older than the file may have used the same token unnamed, with a final line break. */
    private static boolean isAmong(ClientToken token, Set<ClientToken> inUse) {
        return inUse.stream().anyMatch(used -> FinalLineBreak.isSameToken(used.bytes(), token.bytes()));
    }
}
