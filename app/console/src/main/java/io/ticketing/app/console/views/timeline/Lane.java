package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Optional;

/**
 * A labeled horizontal band of the timeline, which contains the holds and waits of one client or of one key.
 *
 * @param id identifies the lane over time, even if its name changes
 * @param name the unescaped address, owner id, key or pattern, depending on the kind
 */
record Lane(Kind kind, String id, String name) {
    enum Kind {
        /** A client. */
        ADDRESS,
        /** All clients of one host. */
        HOST,
        /** A client whose address is unknown. */
        OWNER,
        KEY,
        /** All keys of a pattern. */
        PATTERN
    }

    /** Creates a lane whose name never changes. */
    static Lane named(Kind kind, String name) {
        return new Lane(kind, kind + " " + name, name);
    }

    /** Returns what the lane's label leads to. The lane of all other keys leads nowhere. */
    Optional<Subject> subject() {
        return switch (kind) {
            case ADDRESS -> Optional.of(new Subject.OfAddress(ClientId.hostOf(name)));
            case HOST -> Optional.of(new Subject.OfAddress(name));
            case OWNER -> Optional.of(new Subject.OfOwner(Long.parseUnsignedLong(name)));
            case KEY -> Optional.of(new Subject.OfKey(Key.of(name)));
            case PATTERN ->
                name.equals(PatternAccounts.OTHERS.text())
                        ? Optional.empty()
                        : Optional.of(new Subject.OfPattern(new KeyPattern(name)));
        };
    }
}
