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
 * A saved server or cluster. Its client addresses identify it, and its tokens are stored under them. Instances are
 * immutable and contain no secrets.
 *
 * @param folder the folder in which it is listed, with / between levels; empty for the top level
 * @param tokens where its tokens are stored
 * @param used when it was last connected to, or null if never
 * @param layout the console's layout for this server, or null to use the global layout
 */
public record Profile(
        String name,
        String folder,
        Access access,
        ProfileMarks marks,
        TokenPlace tokens,
        @Nullable Instant used,
        @Nullable Layout layout) {
    /** Applies the defaults of a new profile for the values that are missing in the file. */
    @SuppressWarnings("ConstantValue")
    public Profile {
        if ((name == null || name.isBlank()) && access != null) {
            name = access.client();
        }
        folder = folder == null ? "" : folder;
        marks = marks == null ? ProfileMarks.NONE : marks;
        tokens = tokens == null ? TokenPlace.NONE : tokens;
    }

    /** Creates a profile for this target that has never been used. */
    public static Profile of(Target target, String folder, ProfileMarks marks, TokenPlace tokens) {
        return new Profile(target.name(), folder, Access.of(target), marks, tokens, null, null);
    }

    /**
     * Returns the target without tokens, or empty if the client addresses were edited to be invalid. Invalid observer
     * addresses are replaced by the defaults.
     */
    public Optional<Target> target() {
        ConnectForm form = new ConnectForm(client(), access.observer(), name);
        return form.target().or(form.byConvention()::target).map(target -> target.with(TlsText.parse(access.tls()))
                .with(access.wireVersion())
                .with(marks.safeguards()));
    }

    /** Returns the client addresses as text. */
    public String client() {
        return access.client();
    }

    /** Returns the parsed client addresses, or an empty list if they were edited to be invalid. */
    List<HostPort> clients() {
        return new ConnectForm(client(), "", "").addresses();
    }

    /** Returns whether any of this profile's client addresses is in the list. */
    public boolean hasAnyOf(List<HostPort> addresses) {
        return !Collections.disjoint(plain(clients()), plain(addresses));
    }

    boolean hasAllOf(List<HostPort> addresses) {
        return plain(clients()).containsAll(plain(addresses));
    }

    /** Normalizes addresses for comparison, because host names are case-insensitive. */
    private static Set<String> plain(List<HostPort> addresses) {
        return addresses.stream()
                .map(address -> address.toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /**
     * Returns this profile if these are its client addresses. Otherwise returns a new profile for these addresses, with
     * this profile's connection settings and marks.
     */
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

    /** Returns whether the file that this profile came from contained all required fields. */
    @SuppressWarnings("ConstantValue")
    boolean isWhole() {
        return access != null && access.client() != null;
    }

    /**
     * Returns a copy for export, without the personal parts: where the tokens are stored, when it was used, and the
     * layout.
     */
    Profile toHandOn() {
        return new Profile(
                name, folder, access, marks, tokens == TokenPlace.NONE ? tokens : TokenPlace.ASKED, null, null);
    }

    /** Returns a copy that is safe to import: it has no personal parts and does not use insecure TLS. */
    Profile asImported() {
        return new Profile(name, folder, access.trustingNobodyBlindly(), marks, tokens, null, null).toHandOn();
    }

    /**
     * Returns this imported profile as a replacement for the local profile with the same addresses. No safeguard of the
     * local profile is removed.
     */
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

    /**
     * Returns this imported profile restricted by a local profile that shares some of its addresses. The restriction is
     * needed because either profile may be chosen when a user names those addresses.
     */
    Profile importedBeside(Profile ours) {
        return new Profile(name, folder, access.importedOver(ours.access), marks, tokens, used, layout);
    }

    /**
     * Returns a copy that inherits the time of last use and the layout from an earlier version, if this profile has
     * none.
     */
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

    /** Returns a copy that also has the safeguards of all these profiles. */
    Profile asCarefulAs(List<Profile> others) {
        return with(others.stream().map(Profile::marks).reduce(marks, ProfileMarks::asCarefulAs));
    }

    Profile with(ProfileMarks other) {
        return new Profile(name, folder, access, other, tokens, used, layout);
    }

    /** Returns a copy with another storage for its tokens. */
    public Profile with(TokenPlace place) {
        return new Profile(name, folder, access, marks, place, used, layout);
    }

    /** Returns a copy that was last connected to at this time. */
    public Profile usedAt(Instant now) {
        return new Profile(name, folder, access, marks, tokens, now, layout);
    }

    Profile with(Layout next) {
        return new Profile(name, folder, access, marks, tokens, used, next);
    }
}
