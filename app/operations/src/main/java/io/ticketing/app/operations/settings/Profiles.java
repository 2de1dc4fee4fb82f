package io.ticketing.app.operations.settings;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The saved servers, with at most one for each {@linkplain Profile#id identity}. Instances are immutable. */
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
    private static boolean isComplete(Profile profile) {
        return profile != null && profile.isComplete();
    }

    private static List<Profile> bounded(List<Profile> whole) {
        return whole.size() <= MAX
                ? whole
                : whole.stream().sorted(LAST_USED_FIRST).limit(MAX).toList();
    }

    /**
     * Returns the profile that has the tunnel and all client addresses of the given server or cluster, which may list only some of a
     * cluster's nodes.
     */
    public Optional<Profile> of(Target target) {
        return smallestWith(target.clients(), behind(target.tunnel()));
    }

    private List<Profile> behind(Tunnel tunnel) {
        return all.stream().filter(profile -> profile.isBehind(tunnel)).toList();
    }

    private static Optional<Profile> smallestWith(List<HostPort> clients, List<Profile> some) {
        return some.stream()
                .filter(profile -> profile.hasAllOf(clients))
                .min(Comparator.comparingInt(profile -> profile.clients().size()));
    }

    /** Returns the profile with this {@linkplain Profile#id identity}. */
    public Optional<Profile> at(String id) {
        return all.stream().filter(profile -> profile.id().equals(id)).findFirst();
    }

    /**
     * Returns the saved settings for client addresses that the user gave in a command, a link or the form. Only
     * profiles with this tunnel count. The result is the profile with exactly these addresses, or else a new profile
     * with the connection settings of one that shares some of them. It has the production and read-only marks of all
     * that share an address. Returns empty if none does.
     */
    public Optional<Profile> settingsFor(List<HostPort> named, Tunnel tunnel) {
        List<Profile> sharing = behind(tunnel).stream()
                .filter(profile -> profile.hasAnyOf(named))
                .toList();
        return smallestWith(named, sharing)
                .or(() -> sharing.stream().findFirst())
                .map(profile -> profile.at(named).withSafeguardsOf(sharing));
    }

    /**
     * Returns the combined production and read-only marks that apply to these nodes of a server. A profile with one of
     * the addresses counts whatever its tunnel, because two tunnels may lead to the same server. The exception is a
     * loopback address of two saved servers whose tunnels end on different hosts.
     */
    public Safeguards safeguardsOf(Target server, List<HostPort> nodes) {
        return safeguardsIfSaved(server, nodes).orElse(Safeguards.NONE);
    }

    /** Like {@link #safeguardsOf}, but returns empty if none of these nodes is saved. */
    public Optional<Safeguards> safeguardsIfSaved(Target server, List<HostPort> nodes) {
        return sharing(server, nodes).stream()
                .map(profile -> profile.marks().safeguards())
                .reduce(Safeguards::and);
    }

    /** Returns the profile with all production and read-only marks that {@linkplain #safeguardsOf apply} to it. */
    public Profile withAllMarks(Profile profile) {
        return profile.target()
                .map(server -> profile.withSafeguardsOf(sharing(server, server.clients())))
                .orElse(profile);
    }

    private List<Profile> sharing(Target server, List<HostPort> nodes) {
        List<HostPort> acrossTunnels = of(server).isEmpty()
                ? nodes
                : nodes.stream()
                        .filter(node -> !TunnelIdentity.isLoopback(node))
                        .toList();
        return all.stream()
                .filter(profile -> profile.hasAnyOf(endsWhere(profile, server.tunnel()) ? nodes : acrossTunnels))
                .toList();
    }

    private static boolean endsWhere(Profile profile, Tunnel tunnel) {
        return profile.access()
                .tunnel()
                .value()
                .map(own -> TunnelIdentity.haveSameEnd(own, tunnel))
                .orElse(true);
    }

    /**
     * Returns the given server or cluster with the {@linkplain #settingsFor saved settings} and the saved name for its
     * addresses, or unchanged if none are saved.
     */
    public Target resolve(Target named) {
        Target target = settingsFor(named.clients(), named.tunnel())
                .flatMap(Profile::target)
                .orElse(named);
        return of(target).map(saved -> target.named(saved.name())).orElse(target);
    }

    /** Returns the profile with this name, ignoring case. It is empty if the name is {@linkplain #ambiguityOf ambiguous}. */
    public Optional<Profile> named(String name) {
        return ambiguityOf(name).isPresent() ? Optional.empty() : allNamed(name).findFirst();
    }

    private Stream<Profile> allNamed(String name) {
        return all.stream().filter(profile -> profile.hasName(name));
    }

    /** Says what to do if several servers have this name, as they can in a hand-written file or one from before 0.6.0. */
    public Optional<Problem> ambiguityOf(String name) {
        List<String> ids = allNamed(name).map(Profile::id).distinct().toList();
        return ids.size() < 2
                ? Optional.empty()
                : Optional.of(AppProblem.of("profiles.ambiguous", name, String.join("; ", ids)));
    }

    /** Returns a sentence about each name that several servers have. */
    public List<Problem> ambiguities() {
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Set<String> repeated = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        all.stream()
                .map(profile -> profile.name().strip())
                .filter(name -> !seen.add(name))
                .forEach(repeated::add);
        return repeated.stream().flatMap(name -> ambiguityOf(name).stream()).toList();
    }

    /** Returns the server that has this name already, unless it has one of these identities. */
    public Optional<Profile> otherNamed(String name, String... ids) {
        List<String> own = List.of(ids);
        return allNamed(name).anyMatch(profile -> own.contains(profile.id()))
                ? Optional.empty()
                : allNamed(name).findFirst();
    }

    /** Returns this name, followed by the server's identity if another server has the name. */
    String freeName(String name, String id) {
        String free = name;
        for (int tries = 1; otherNamed(free, id).isPresent(); tries++) {
            free = name + " (" + id + ")" + (tries == 1 ? "" : " " + tries);
        }
        return free;
    }

    /**
     * Returns a copy in which no server has taken the name of another. Each server that had its name {@code before}
     * keeps it, because commands and links rely on it.
     */
    Profiles withDistinctNames(Profiles before) {
        Map<Boolean, List<Profile>> byKept = all.stream().collect(Collectors.partitioningBy(before::hasAsNamed));
        List<Profile> settled = new ArrayList<>(byKept.getOrDefault(true, List.of()));
        List<Profile> next = new ArrayList<>(all);
        for (Profile fresh : byKept.getOrDefault(false, List.of())) {
            Profile distinct = fresh.named(new Profiles(settled).freeName(fresh.name(), fresh.id()));
            settled.add(distinct);
            next.set(next.indexOf(fresh), distinct);
        }
        return new Profiles(next);
    }

    private boolean hasAsNamed(Profile profile) {
        return allNamed(profile.name()).anyMatch(same -> same.id().equals(profile.id()));
    }

    /** Returns the servers as lists and forms show them. A layout changes often, and must not be written back from there. */
    public Profiles withoutLayouts() {
        return new Profiles(
                all.stream().map(profile -> profile.with((Layout) null)).toList());
    }

    /** Returns the most recently used profiles, newest first. */
    public List<Profile> recent(int max) {
        return all.stream()
                .filter(profile -> profile.used() != null)
                .sorted(LAST_USED_FIRST)
                .limit(max)
                .toList();
    }

    /**
     * Returns a copy with this profile, which replaces the one with the same identity. It keeps that one's layout and time
     * of last use if it has none, and gets another name if its own is taken.
     */
    public Profiles with(Profile profile) {
        return replacing(storedAs(profile), profile);
    }

    /**
     * Returns the saved form of this profile. A hand-written file can have one identity under several names, each with
     * its own settings.
     */
    Optional<Profile> storedAs(Profile profile) {
        return allNamed(profile.name())
                .filter(same -> same.id().equals(profile.id()))
                .findFirst()
                .or(() -> at(profile.id()));
    }

    /** Returns a copy in which this profile replaces an earlier one, whose identity may differ, or else is added. */
    Profiles replacing(Optional<Profile> earlier, Profile profile) {
        List<Profile> next = new ArrayList<>(all);
        earlier.ifPresentOrElse(
                was -> {
                    next.set(next.indexOf(was), profile.inheritingFrom(was));
                    at(profile.id()).filter(_ -> !was.id().equals(profile.id())).ifPresent(next::remove);
                },
                () -> next.addFirst(profile));
        return new Profiles(next).withDistinctNames(this);
    }

    /** Returns whether importing these profiles would keep the number of profiles within {@link #MAX}. */
    public boolean hasRoomFor(List<Profile> more) {
        return Stream.concat(all.stream(), more.stream())
                        .map(Profile::id)
                        .distinct()
                        .count()
                <= MAX;
    }

    /**
     * Returns a copy with imported profiles. A new one whose name is taken gets another. A profile with another tunnel is
     * another server, so an import never changes a tunnel.
     */
    public Profiles withImported(List<Profile> more) {
        List<Profile> next = new ArrayList<>(all);
        List<String> ids = new ArrayList<>(all.stream().map(Profile::id).toList());
        for (Profile theirs : more) {
            int known = ids.indexOf(theirs.id());
            if (known >= 0) {
                next.set(known, theirs.importedOver(next.get(known)));
            } else {
                ids.add(theirs.id());
                next.add(theirs.access()
                        .tunnel()
                        .value()
                        .flatMap(tunnel -> settingsFor(theirs.clients(), tunnel))
                        .map(theirs::importedBeside)
                        .orElse(theirs));
            }
        }
        return new Profiles(next).withDistinctNames(this);
    }

    /** Returns a copy without this profile. */
    Profiles without(Profile profile) {
        List<Profile> next = new ArrayList<>(all);
        storedAs(profile).ifPresent(next::remove);
        return new Profiles(next);
    }

    /** Returns a copy with this change applied to the profile that has this identity, if there is one. */
    Profiles changed(String id, UnaryOperator<Profile> change) {
        return new Profiles(all.stream()
                .map(profile -> profile.id().equals(id) ? change.apply(profile) : profile)
                .toList());
    }
}
