package io.ticketing.app.names;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whom to call about a key or a client. All of it is users' text, and empty where it is not known.
 *
 * @param runbook as it was written; only {@link #runbookLink} may be opened or linked to
 */
public record Service(String name, String team, String contact, String runbook) {
    /** The runbook, if it is an http or https address: a shared file must not start programs or open local files. */
    public Optional<URI> runbookLink() {
        try {
            return Optional.of(new URI(runbook.replace(" ", "%20")))
                    .filter(link ->
                            String.valueOf(link.getScheme()).matches("(?i)https?") && link.getRawAuthority() != null);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /** Name, team and contact in one line. */
    public String summary() {
        return Stream.of(name, team, contact).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }
}
