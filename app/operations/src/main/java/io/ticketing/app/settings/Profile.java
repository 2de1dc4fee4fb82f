package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A saved server or cluster. Its client addresses tell it from others, and its tokens are kept under them. Immutable;
 * holds no secret.
 *
 * @param folder where it is listed, with / between levels; empty for the top
 * @param tokens where its tokens are
 * @param used when it was last connected to; null for never
 * @param layout how the console is arranged for it; null while it is as for any other
 */
public record Profile(
        String name,
        String folder,
        Access access,
        ProfileMarks marks,
        TokenPlace tokens,
        @Nullable Instant used,
        @Nullable Layout layout) {
    /** What a file leaves out is as for a server that was only just typed. */
    @SuppressWarnings("ConstantValue")
    public Profile {
        if ((name == null || name.isBlank()) && access != null) {
            name = access.client();
        }
        folder = folder == null ? "" : folder;
        marks = marks == null ? ProfileMarks.NONE : marks;
        tokens = tokens == null ? TokenPlace.NONE : tokens;
    }

    /** This target, never connected to. */
    public static Profile of(Target target, String folder, ProfileMarks marks, TokenPlace tokens) {
        return new Profile(target.name(), folder, Access.of(target), marks, tokens, null, null);
    }

    /**
     * What it leads to, without tokens; empty when somebody has edited the client addresses into none. Where the observer
     * addresses were, they are the convention's.
     */
    public Optional<Target> target() {
        ConnectForm form = new ConnectForm(client(), access.observer(), name);
        return form.target().or(form.byConvention()::target).map(target -> target.with(TlsText.parse(access.tls()))
                .with(access.wireVersion())
                .with(marks.safeguards()));
    }

    /** The client addresses. */
    public String client() {
        return access.client();
    }

    /** The client addresses one by one; none if somebody has edited them into none. */
    List<HostPort> clients() {
        return new ConnectForm(client(), "", "").addresses();
    }

    /** Whether one of its client addresses is among these. */
    public boolean hasAnyOf(List<HostPort> addresses) {
        return !Collections.disjoint(plain(clients()), plain(addresses));
    }

    boolean hasAllOf(List<HostPort> addresses) {
        return plain(clients()).containsAll(plain(addresses));
    }

    /** Host names have no case. */
    private static Set<String> plain(List<HostPort> addresses) {
        return addresses.stream()
                .map(address -> address.toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** This one, if these are its client addresses; otherwise a server of these, reached and marked like this one. */
    Profile at(List<HostPort> named) {
        if (plain(clients()).equals(plain(named))) {
            return this;
        }
        String addresses = named.stream().map(HostPort::toString).collect(Collectors.joining(", "));
        Access reached = new Access(addresses, observersOf(addresses), access.tls(), access.wire());
        return new Profile(addresses, folder, reached, marks, tokens, null, null);
    }

    private String observersOf(String addresses) {
        return new ConnectForm(addresses, "", "")
                .target()
                .map(named -> target().map(named::observedAs).orElse(named))
                .map(Target::observerText)
                .orElse("");
    }

    /** Whether nothing that it needs was left out of the file it came from. */
    @SuppressWarnings("ConstantValue")
    boolean isWhole() {
        return access != null && access.client() != null;
    }

    /** What is handed on: where one's own tokens are, when it was used and how things stood is nobody else's. */
    Profile toHandOn() {
        return new Profile(
                name, folder, access, marks, tokens == TokenPlace.NONE ? tokens : TokenPlace.ASKED, null, null);
    }

    /** As it may come in from a file that somebody handed on. */
    Profile asImported() {
        return new Profile(name, folder, access.trustingNobodyBlindly(), marks, tokens, null, null).toHandOn();
    }

    /** This imported one in place of ours of the same addresses, without taking a safeguard away. */
    Profile importedOver(Profile ours) {
        return new Profile(
                ours.name,
                folder,
                access.importedOver(ours.access),
                marks.asCarefulAs(ours.marks),
                ours.tokens,
                ours.used,
                ours.layout);
    }

    /** This imported one beside ours that has some of its addresses, and for which it may be taken when those are named. */
    Profile importedBeside(Profile ours) {
        return new Profile(name, folder, access.importedOver(ours.access), marks, tokens, used, layout);
    }

    /** With what only this console knows of the one before it. */
    Profile after(Profile earlier) {
        return new Profile(
                name,
                folder,
                access,
                marks,
                tokens,
                used == null ? earlier.used : used,
                layout == null ? earlier.layout : layout);
    }

    /** With the safeguards of all of these, too. */
    Profile asCarefulAs(List<Profile> others) {
        return with(others.stream().map(Profile::marks).reduce(marks, ProfileMarks::asCarefulAs));
    }

    Profile with(ProfileMarks other) {
        return new Profile(name, folder, access, other, tokens, used, layout);
    }

    /** With its tokens elsewhere. */
    public Profile with(TokenPlace place) {
        return new Profile(name, folder, access, marks, place, used, layout);
    }

    /** Connected to at this time. */
    public Profile usedAt(Instant now) {
        return new Profile(name, folder, access, marks, tokens, now, layout);
    }

    Profile with(Layout next) {
        return new Profile(name, folder, access, marks, tokens, used, next);
    }
}
