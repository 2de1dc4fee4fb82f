package io.ticketing.app.operations.settings.names;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The service that a key or a client belongs to, and whom to contact about it. All components are user text, and empty
 * if unknown.
 *
 * @param runbook the text as it was written; only {@link #runbookLink} may be opened or linked to
 */
public record Service(String name, String team, String contact, String runbook) {
    /** The service of a row that only declares what is normal for some keys. */
    public static final Service NONE = new Service("", "", "", "");

    /**
     * Returns the runbook as a link if it is an http or https URL. Other schemes are refused, because a shared file
     * must not be able to start programs or open local files.
     */
    public Optional<URI> runbookLink() {
        try {
            return Optional.of(new URI(runbook.replace(" ", "%20")))
                    .filter(link ->
                            String.valueOf(link.getScheme()).matches("(?i)https?") && link.getRawAuthority() != null);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }

    /** Returns the name, team and contact on one line. */
    public String summary() {
        return Stream.of(name, team, contact).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }
}
