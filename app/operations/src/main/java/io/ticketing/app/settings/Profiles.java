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

/** The saved servers, with at most one for each list of client addresses. Instances are immutable. */
public record Profiles(@JsonValue List<Profile> all) {
    /**
     * The maximum number of profiles, which is more than anyone maintains by hand. Beyond it, the least recently used
     * profiles are dropped.
     */
    public static final int MAX = 500;

    public static final Profiles NONE = new Profiles(List.of());

    private static final Comparator<Profile> LAST_USED_FIRST = Comparator.comparing(
            profile -> profile.used() == null ? Instant.MIN : profile.used(), Comparator.reverseOrder());

    /** Drops incomplete profiles and those beyond the limit. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Profiles {
        all = bounded(all.stream().filter(Profiles::isComplete).toList());
    }

    @SuppressWarnings("ConstantValue")
    static boolean isComplete(Profile profile) {
        return profile != null && profile.isComplete();
    }

    private static List<Profile> bounded(List<Profile> whole) {
        return whole.size() <= MAX
                ? whole
                : whole.stream().sorted(LAST_USED_FIRST).limit(MAX).toList();
    }

    /**
     * Returns the profile that has all client addresses of the given server or cluster, which may list only some of a
     * cluster's nodes.
     */
    public Optional<Profile> of(Target target) {
        return smallestWith(target.clients(), all);
    }

    private static Optional<Profile> smallestWith(List<HostPort> clients, List<Profile> some) {
        return some.stream()
                .filter(profile -> profile.hasAllOf(clients))
                .min(Comparator.comparingInt(profile -> profile.clients().size()));
    }

    /** Returns the profile whose client addresses are exactly this text. */
    public Optional<Profile> at(String client) {
        return all.stream().filter(profile -> profile.client().equals(client)).findFirst();
    }

    /**
     * Returns the saved settings for client addresses that the user gave in a command, a link or the form. That is the
     * profile with exactly these addresses, or else a new profile with the connection settings of one that shares some
     * of them. The result has the production and read-only marks of every profile that shares an address. Returns empty
     * if none does.
     */
    public Optional<Profile> settingsFor(List<HostPort> named) {
        List<Profile> sharing = sharing(named);
        return smallestWith(named, sharing)
                .or(() -> sharing.stream().findFirst())
                .map(profile -> profile.at(named).withSafeguardsOf(sharing));
    }

    /** Returns the combined production and read-only marks of all profiles that have any of these client addresses. */
    public Safeguards safeguardsOf(List<HostPort> addresses) {
        return sharing(addresses).stream()
                .map(profile -> profile.marks().safeguards())
                .reduce(Safeguards.NONE, Safeguards::and);
    }

    /** Returns the profile with the production and read-only marks of all profiles that share an address with it. */
    public Profile withAllMarks(Profile profile) {
        return profile.withSafeguardsOf(sharing(profile.clients()));
    }

    private List<Profile> sharing(List<HostPort> addresses) {
        return all.stream().filter(profile -> profile.hasAnyOf(addresses)).toList();
    }

    /**
     * Returns the given server or cluster with the {@linkplain #settingsFor saved settings} and the saved name for its
     * addresses, or unchanged if none are saved.
     */
    public Target resolve(Target named) {
        Target target = settingsFor(named.clients()).flatMap(Profile::target).orElse(named);
        return of(target).map(saved -> target.named(saved.name())).orElse(target);
    }

    /** Returns the profile with this name, ignoring case. */
    public Optional<Profile> named(String name) {
        return all.stream()
                .filter(profile -> profile.name().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns the most recently used profiles, newest first. */
    public List<Profile> recent(int max) {
        return all.stream()
                .filter(profile -> profile.used() != null)
                .sorted(LAST_USED_FIRST)
                .limit(max)
                .toList();
    }

    /** Returns a copy with this profile, which replaces any profile with the same addresses. */
    public Profiles with(Profile profile) {
        Profile next = at(profile.client()).map(profile::inheritingFrom).orElse(profile);
        List<Profile> others = new ArrayList<>(without(profile.client()).all);
        others.addFirst(next);
        return new Profiles(others);
    }

    /**
     * Merges a form's profile with the changes that were saved for the same server since the form was filled in.
     *
     * @param filled the profile that the form was filled from; null if the form was typed from scratch, in which case
     *     it cannot remove a production or read-only mark
     */
    public Profile updated(Profile form, @Nullable Profile filled) {
        return at(form.client())
                .map(saved -> filled != null && filled.client().equals(form.client())
                        ? SettingsMerge.of(filled, form, saved, Profile.class)
                        : form.withSafeguardsOf(List.of(saved)))
                .orElse(form);
    }

    /**
     * Returns a copy in which this profile replaces the one with the client addresses {@code earlier}, which may differ
     * from its own. If {@code earlier} is empty, the profile is just added.
     */
    public Profiles replacing(String earlier, Profile profile) {
        Profile next = at(earlier).map(profile::inheritingFrom).orElse(profile);
        return without(earlier).with(next);
    }

    /** Returns whether importing these profiles would keep the number of profiles within {@link #MAX}. */
    public boolean hasRoomFor(List<Profile> more) {
        return Stream.concat(all.stream(), more.stream())
                        .map(Profile::client)
                        .distinct()
                        .count()
                <= MAX;
    }

    /**
     * Returns a copy with imported profiles. New profiles are added at the end, so that a name still refers to the
     * local server with that name.
     */
    public Profiles withImported(List<Profile> more) {
        Map<String, Profile> next = new LinkedHashMap<>();
        all.forEach(ours -> next.put(ours.client(), ours));
        for (Profile theirs : more) {
            Profile careful =
                    settingsFor(theirs.clients()).map(theirs::importedBeside).orElse(theirs);
            next.merge(theirs.client(), careful, (ours, _) -> theirs.importedOver(ours));
        }
        return new Profiles(List.copyOf(next.values()));
    }

    /** Returns a copy without the profile that has these client addresses. */
    public Profiles without(String client) {
        return new Profiles(
                all.stream().filter(profile -> !profile.client().equals(client)).toList());
    }

    /** Returns a copy with this change applied to the profile that has these client addresses, if there is one. */
    Profiles changed(String client, UnaryOperator<Profile> change) {
        return new Profiles(all.stream()
                .map(profile -> profile.client().equals(client) ? change.apply(profile) : profile)
                .toList());
    }
}
