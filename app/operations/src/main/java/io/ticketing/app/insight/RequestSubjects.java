package io.ticketing.app.insight;

import io.ticketing.protocol.Key;
import java.util.List;

/** Everybody that one request counts for: its owner, its connection and its machine. */
record RequestSubjects(Subject.OfOwner owner, Subject.OfConnection connection, Subject.OfAddress address) {
    static List<Subject> of(Wait wait) {
        RequestSubjects who = of(wait.owner(), wait.connection(), wait.address());
        return List.of(who.owner(), who.connection(), who.address());
    }

    static RequestSubjects of(long owner, long connection, String address) {
        return new RequestSubjects(
                new Subject.OfOwner(owner), new Subject.OfConnection(connection, address), Subject.hostOf(address));
    }

    /** Whether a request with these is one of the subject. */
    static boolean isOf(Subject subject, List<Key> keys, long owner, long connection, String address) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> keys.contains(key);
            case Subject.OfOwner wanted -> wanted.equals(new Subject.OfOwner(owner));
            case Subject.OfConnection(long number, String _) -> connection == number;
            case Subject.OfAddress(String host) ->
                Subject.hostOf(address).host().equals(host);
        };
    }
}
