package io.ticketing.server.auth;

import io.ticketing.secret.FinalLineBreak;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The secret with which a monitor writes the journal. Printing it never reveals the token. */
public record MonitorToken(String text) {
    /** The token of a server that has none. Nobody can prove it. */
    public static final MonitorToken NONE = new MonitorToken("");

    /** Returns a token for the built-in monitor of a server whose user has given none. */
    public static MonitorToken madeUp() {
        return new MonitorToken(UUID.randomUUID().toString());
    }

    public boolean isNone() {
        return text.isEmpty();
    }

    /** Returns whether a token of another kind is this one, apart from a {@link FinalLineBreak}. */
    public boolean isSameAs(byte[] other) {
        return !isNone() && FinalLineBreak.isSameToken(bytes(), other);
    }

    /** Returns whether the test accepts this token with any {@link FinalLineBreak}. */
    public boolean isProved(Predicate<byte[]> test) {
        return !isNone() && Stream.of(FinalLineBreak.values()).anyMatch(ending -> test.test(ending.applyTo(bytes())));
    }

    private byte[] bytes() {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return isNone() ? "no monitor token" : "a monitor token";
    }
}
