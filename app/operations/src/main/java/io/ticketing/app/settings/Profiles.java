package io.ticketing.app.settings;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The saved servers; of the same client addresses there is one. Immutable. */
public record Profiles(@JsonValue List<Profile> all) {
    /** More than anybody looks after by hand; what is over it goes, that which was used longest ago first. */
    public static final int MAX = 500;
    /** None. */
    public static final Profiles NONE = new Profiles(List.of());

    private static final Comparator<Profile> LAST_USED_FIRST = Comparator.comparing(
            profile -> profile.used() == null ? Instant.MIN : profile.used(), Comparator.reverseOrder());

    /** Those that are whole, and no more than there may be. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Profiles {
        all = bounded(all.stream().filter(Profiles::isWhole).toList());
    }

    @SuppressWarnings("ConstantValue")
    static boolean isWhole(Profile profile) {
        return profile != null && profile.isWhole();
    }

    private static List<Profile> bounded(List<Profile> whole) {
        return whole.size() <= MAX
                ? whole
                : whole.stream().sorted(LAST_USED_FIRST).limit(MAX).toList();
    }

    /** The one that has these client addresses: just these, or those of some nodes of a cluster. */
    public Optional<Profile> of(Target target) {
        return smallestWith(target.clients(), all);
    }

    private static Optional<Profile> smallestWith(List<HostPort> clients, List<Profile> some) {
        return some.stream()
                .filter(profile -> profile.hasAllOf(clients))
                .min(Comparator.comparingInt(profile -> profile.clients().size()));
    }

    /** The one of these client addresses. */
    public Optional<Profile> at(String client) {
        return all.stream().filter(profile -> profile.client().equals(client)).findFirst();
    }

    /**
     * What is known of client addresses that somebody named, in a command, a link or the form: the saved server of just these, or
     * else these, reached like a saved one that has them among others. With the safeguards of every saved server that has one of them;
     * empty if none has.
     */
    public Optional<Profile> known(List<HostPort> named) {
        List<Profile> sharing = sharing(named);
        return smallestWith(named, sharing)
                .or(() -> sharing.stream().findFirst())
                .map(profile -> profile.at(named).asCarefulAs(sharing));
    }

    /** Of all saved servers that have one of these client addresses. */
    public Safeguards safeguardsOf(List<HostPort> addresses) {
        return sharing(addresses).stream()
                .map(profile -> profile.marks().safeguards())
                .reduce(Safeguards.USUAL, Safeguards::and);
    }

    /** This one with the safeguards of all that share an address with it. */
    public Profile withAllMarks(Profile profile) {
        return profile.asCarefulAs(sharing(profile.clients()));
    }

    private List<Profile> sharing(List<HostPort> addresses) {
        return all.stream().filter(profile -> profile.hasAnyOf(addresses)).toList();
    }

    /** What these addresses lead to: what is {@linkplain #known known} of them, under its saved name, or they themselves. */
    public Target leadingTo(Target named) {
        Target target = known(named.clients()).flatMap(Profile::target).orElse(named);
        return of(target).map(saved -> target.named(saved.name())).orElse(target);
    }

    /** The one of this name, whatever the case. */
    public Optional<Profile> named(String name) {
        return all.stream()
                .filter(profile -> profile.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Those that were connected to last, the latest first. */
    public List<Profile> recent(int most) {
        return all.stream()
                .filter(profile -> profile.used() != null)
                .sorted(LAST_USED_FIRST)
                .limit(most)
                .toList();
    }

    /** With this one, in place of any of the same addresses. */
    public Profiles with(Profile profile) {
        Profile next = at(profile.client()).map(profile::after).orElse(profile);
        List<Profile> others = new ArrayList<>(without(profile.client()).all);
        others.addFirst(next);
        return new Profiles(others);
    }

    /**
     * What a form says, with what was saved of the same server since the form was filled.
     *
     * @param filled what the form was filled with; null if it was typed, and so cannot have taken a mark away
     */
    public Profile updated(Profile form, @Nullable Profile filled) {
        return at(form.client())
                .map(saved -> filled != null && filled.client().equals(form.client())
                        ? Merge.of(filled, form, saved, Profile.class)
                        : form.asCarefulAs(List.of(saved)))
                .orElse(form);
    }

    /** With this one in place of another, whose addresses may be others; of an empty address in place of none. */
    public Profiles replacing(String earlier, Profile profile) {
        Profile next = at(earlier).map(profile::after).orElse(profile);
        return without(earlier).with(next);
    }

    /** Whether {@link #withImported} would keep them all. */
    public boolean hasRoomFor(List<Profile> more) {
        return Stream.concat(all.stream(), more.stream())
                        .map(Profile::client)
                        .distinct()
                        .count()
                <= MAX;
    }

    /** With those of a file that somebody handed on. New ones come last, so that a name still leads to our server of that name. */
    public Profiles withImported(List<Profile> more) {
        Map<String, Profile> next = new LinkedHashMap<>();
        all.forEach(ours -> next.put(ours.client(), ours));
        for (Profile theirs : more) {
            Profile careful =
                    known(theirs.clients()).map(theirs::importedBeside).orElse(theirs);
            next.merge(theirs.client(), careful, (ours, _) -> theirs.importedOver(ours));
        }
        return new Profiles(List.copyOf(next.values()));
    }

    /** Without the one of these client addresses. */
    public Profiles without(String client) {
        return new Profiles(
                all.stream().filter(profile -> !profile.client().equals(client)).toList());
    }

    /** With this change to the one of these client addresses, if there is one. */
    Profiles changed(String client, UnaryOperator<Profile> change) {
        return new Profiles(all.stream()
                .map(profile -> profile.client().equals(client) ? change.apply(profile) : profile)
                .toList());
    }
}
