package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.arguments.UnsignedArgument;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.app.operations.state.clients.HolderState;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the locks for {@code force-release}, as a picocli mixin. */
final class LockSelectionOptions extends CommandPart {
    @Option(
            names = "--same-client",
            description =
                    "Release all keys that surely belong to the client that holds KEY: those of the same connection.")
    private boolean sameClient;

    @Option(
            names = "--probable",
            description = "With --same-client, also release the keys that seem to be that client's. They may"
                    + " be those of other workers that were forked from the same process.")
    private boolean probable;

    @Option(names = "--gone", description = "Instead of KEY, release the keys whose holder has disconnected.")
    private boolean gone;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Instead of KEY, release the keys that start with this text. It also restricts --gone and"
                    + " --same-client.")
    private String prefix = "";

    @Option(
            names = "--pattern",
            paramLabel = "PATTERN",
            description = "Like --prefix, but release the keys that match a pattern such as user:*:profile. In KEY and"
                    + " --prefix, a star is an ordinary character.")
    private String pattern = "";

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Instead of KEY, release the keys and tokens listed in this file, in the format that --dry-run"
                            + " prints. Use - for standard input.")
    private @Nullable String from;

    @Option(
            names = "--fencing-tokens",
            paramLabel = "TOKEN",
            split = ",",
            converter = UnsignedArgument.class,
            description = "Instead of KEY, release the locks that have these fencing tokens, as diagnose suggests.")
    private Set<Long> fencingTokens = new HashSet<>();

    private Optional<Key> key = Optional.empty();
    private Optional<Long> token = Optional.empty();
    private String beginning = "";
    private KeyPattern wanted = new KeyPattern("**");
    private List<SeenLock> listed = List.of();

    /** Validates the options together with the command's key and token, and reads the file of {@code --from}. */
    void read(Optional<Key> namedKey, Optional<Long> namedToken, UnaryOperator<String> likeKey) {
        key = namedKey;
        token = namedToken;
        beginning = likeKey.apply(prefix);
        if (isGiven("--pattern")) {
            if (pattern.replace("*", "").isEmpty()) {
                throw usageError("--pattern could match every key. Give some text besides the stars.");
            }
            wanted = new KeyPattern(likeKey.apply(pattern));
        }
        checkCombination();
        if (from != null) {
            listed = LockListFile.read(from, this::usageError);
        }
    }

    private void checkCombination() {
        boolean isFiltered = gone || !prefix.isEmpty() || !pattern.isEmpty();
        if (isByTokens() && (key.isPresent() || isFiltered || isListed())) {
            throw usageError(
                    "--fencing-tokens names the exact locks, so it cannot be combined with another selection.");
        }
        if (isGiven("--prefix") && prefix.isEmpty()) {
            throw usageError("--prefix is empty, which would match every key. Give the text that the keys start with.");
        }
        if (!pattern.isEmpty() && (isListed() || (key.isPresent() && !sameClient))) {
            throw usageError("--pattern cannot be combined with --from, and with a KEY only if you add --same-client.");
        }
        if (probable && !sameClient) {
            throw usageError("--probable needs --same-client.");
        }
        if (isListed() && (key.isPresent() || isFiltered || sameClient)) {
            throw usageError("--from lists the exact locks, so it cannot be combined with KEY, --same-client, --gone or"
                    + " --prefix.");
        }
        if (key.isEmpty() && (sameClient || token.isPresent())) {
            throw usageError((sameClient ? "--same-client" : "--token") + " needs a KEY.");
        }
        if (key.isEmpty() && !isFiltered && !namesTokens()) {
            throw usageError("Name a KEY, or choose locks with --gone, --prefix or --from.");
        }
        if (key.isPresent() && isFiltered && !sameClient) {
            throw usageError("A KEY can be combined with --gone or --prefix only if you add --same-client.");
        }
    }

    boolean isOneKey() {
        return key.isPresent() && !sameClient;
    }

    boolean includesProbable() {
        return probable;
    }

    /** Returns whether the selection itself says which fencing tokens the operator saw. */
    boolean namesTokens() {
        return isListed() || isByTokens();
    }

    private boolean isByTokens() {
        return !fencingTokens.isEmpty();
    }

    private boolean isListed() {
        return from != null;
    }

    boolean isOnStandardInput() {
        return LockListFile.STANDARD_INPUT.equals(from);
    }

    /** Returns whether the selection depends on the holders' addresses and connections. */
    boolean dependsOnClients() {
        return gone || sameClient;
    }

    /**
     * Returns the selected locks. Locks from a file keep the file's order and tokens, even if their keys have other
     * holders by now.
     */
    List<SeenLock> selectFrom(List<ReportedKey> keys) {
        if (isListed()) {
            Map<Key, ReportedKey> byKey = keys.stream().collect(Collectors.toMap(ReportedKey::key, state -> state));
            return SeenLock.distinct(listed.stream()
                    .map(lock -> Optional.ofNullable(byKey.get(lock.key()))
                            .flatMap(SeenLock::of)
                            .filter(now -> now.fencingToken() == lock.fencingToken())
                            .orElse(lock)));
        }
        if (isByTokens()) {
            return withTokens(keys);
        }
        Predicate<ReportedKey> isWanted =
                state -> state.key().text().startsWith(beginning) && wanted.matches(state.key());
        List<ReportedKey> chosen = key.map(named -> chosenBy(named, keys, isWanted)).orElse(keys).stream()
                .filter(isWanted)
                .toList();
        return sorted(gone ? onlyGone(chosen, HolderStates.among(keys::stream)) : chosen.stream());
    }

    private List<SeenLock> withTokens(List<ReportedKey> keys) {
        List<SeenLock> locks = sorted(keys.stream()
                .filter(state -> state.holder() != null
                        && fencingTokens.contains(state.holder().fencingToken())));
        if (!locks.isEmpty() && locks.size() < fencingTokens.size()) {
            warn("this leaves out " + Formats.counted(fencingTokens.size() - locks.size(), "token")
                    + " that no lock has now.");
        }
        return locks;
    }

    private static List<SeenLock> sorted(Stream<ReportedKey> keys) {
        return SeenLock.allOf(keys.sorted(Comparator.comparing(ReportedKey::key)));
    }

    private Stream<ReportedKey> onlyGone(List<ReportedKey> chosen, HolderStates states) {
        warnLeftOut(
                chosen.stream().filter(state -> {
                    ObservedHolder holder = state.holder();
                    return holder != null && states.of(holder) == HolderState.CONNECTED_ELSEWHERE;
                }),
                "whose connection has closed, but whose client may still be connected",
                "If you know that the process has ended, name one of its keys with --same-client instead of --gone.");
        return chosen.stream().filter(states::isGone);
    }

    private void warnLeftOut(Stream<ReportedKey> keys, String why, String advice) {
        List<SeenLock> locks = sorted(keys);
        if (!locks.isEmpty()) {
            warn("this leaves out " + Formats.counted(locks.size(), "lock") + " " + why + " ("
                    + SeenLock.firstKeysOf(locks) + "). " + advice);
        }
    }

    private List<ReportedKey> chosenBy(Key named, List<ReportedKey> keys, Predicate<ReportedKey> isWanted) {
        Optional<ObservedHolder> holder = keys.stream()
                .filter(state -> state.key().equals(named))
                .findAny()
                .map(ReportedKey::holder)
                .filter(found -> token.isEmpty() || token.get() == found.fencingToken());
        if (holder.isEmpty()) {
            return List.of();
        }
        if (!sameClient) {
            return keys.stream().filter(state -> state.key().equals(named)).toList();
        }
        if (holder.get().address().isEmpty()) {
            warn("the server has no address for the holder of " + named + ", so its other keys cannot be identified."
                    + " Choose them with --prefix instead.");
        }

        ClientLocks locks = ClientLocks.of(holder.get(), keys.stream().filter(isWanted));
        if (probable) {
            return locks.all();
        }
        warnLeftOut(
                locks.probable().stream(),
                "that may belong to another client",
                "Another process on its host, such as a forked worker, can look the same. List them with --probable"
                        + " --dry-run. For each connection that you know to be this client's, repeat the command with"
                        + " one of its keys.");
        return locks.sure();
    }

    /** Returns a message that explains why {@link #selectFrom} found no lock. */
    String noMatchMessage() {
        if (isListed()) {
            return "The list contains no locks.";
        }
        if (prefix.contains("*")) {
            return "No held key matches. Here, --prefix takes a star literally. Use --pattern for a pattern.";
        }
        if (key.isEmpty() || gone || !prefix.isEmpty() || !pattern.isEmpty()) {
            return "No held key matches.";
        }
        return "Nobody holds " + key.get() + (token.isPresent() ? " with this token." : ".");
    }
}
