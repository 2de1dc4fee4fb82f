package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.operations.action.release.HolderClient;
import io.ticketing.app.operations.action.release.HolderStates;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the locks for {@code force-release}, as a picocli mixin. */
final class LockSelectionOptions extends CommandPart {
    @Option(names = "--same-client", description = "Release all keys of the client that holds KEY.")
    private boolean sameClient;

    @Option(names = "--gone", description = "Instead of KEY, release the keys whose holder has disconnected.")
    private boolean gone;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Instead of KEY, release the keys that start with this text. It also restricts --gone and"
                    + " --same-client.")
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Instead of KEY, release the keys and tokens listed in this file, in the format that --dry-run"
                            + " prints. Use - for standard input.")
    private @Nullable String from;

    private Optional<Key> key = Optional.empty();
    private Optional<Long> token = Optional.empty();
    private String beginning = "";
    private List<SeenLock> listed = List.of();

    /** Validates the options together with the command's key and token, and reads the file of {@code --from}. */
    void read(Optional<Key> namedKey, Optional<Long> namedToken, UnaryOperator<String> likeKey) {
        key = namedKey;
        token = namedToken;
        beginning = likeKey.apply(prefix);
        checkCombination();
        if (from != null) {
            listed = LockListFile.read(from, this::usageError);
        }
    }

    private void checkCombination() {
        boolean isFiltered = gone || !prefix.isEmpty();
        if (isGiven("--prefix") && prefix.isEmpty()) {
            throw usageError("--prefix is empty, which would match every key. Give the text that the keys start with.");
        }
        if (isListed() && (key.isPresent() || isFiltered || sameClient)) {
            throw usageError("--from lists the exact locks, so it cannot be combined with KEY, --same-client, --gone or"
                    + " --prefix.");
        }
        if (key.isEmpty() && (sameClient || token.isPresent())) {
            throw usageError((sameClient ? "--same-client" : "--token") + " needs a KEY.");
        }
        if (key.isEmpty() && !isFiltered && !isListed()) {
            throw usageError("Name a KEY, or choose locks with --gone, --prefix or --from.");
        }
        if (key.isPresent() && isFiltered && !sameClient) {
            throw usageError("A KEY can be combined with --gone or --prefix only if you add --same-client.");
        }
    }

    boolean isOneKey() {
        return key.isPresent() && !sameClient;
    }

    boolean isListed() {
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
            return SeenLock.distinct(listed.stream().map(lock -> Optional.ofNullable(byKey.get(lock.key()))
                    .flatMap(SeenLock::of)
                    .filter(now -> now.fencingToken() == lock.fencingToken())
                    .orElse(lock)));
        }
        return SeenLock.allOf(keys.stream()
                .filter(state -> state.key().text().startsWith(beginning))
                .filter(gone ? HolderStates.among(keys::stream)::isGone : _ -> true)
                .filter(key.map(named -> chosenBy(named, keys)).orElse(_ -> true))
                .sorted(Comparator.comparing(ReportedKey::key)));
    }

    private Predicate<ReportedKey> chosenBy(Key named, List<ReportedKey> keys) {
        Optional<ObservedHolder> holder = keys.stream()
                .filter(state -> state.key().equals(named))
                .findAny()
                .map(ReportedKey::holder)
                .filter(found -> token.isEmpty() || token.get() == found.fencingToken());
        if (holder.isEmpty()) {
            return _ -> false;
        }
        if (sameClient && holder.get().address().isEmpty()) {
            warn("the server has not seen the holder of " + named
                    + " since a change of leader or a restart, so its other keys cannot be identified."
                    + " Choose them with --prefix instead.");
        }
        return sameClient
                ? HolderClient.of(holder.get())::holds
                : state -> state.key().equals(named);
    }

    /** Returns a message that explains why {@link #selectFrom} found no lock. */
    String noMatchMessage() {
        if (isListed()) {
            return "The list contains no locks.";
        }
        if (key.isEmpty() || gone || !prefix.isEmpty()) {
            return "No held key matches.";
        }
        return "Nobody holds " + key.get() + (token.isPresent() ? " with this token." : ".");
    }
}
