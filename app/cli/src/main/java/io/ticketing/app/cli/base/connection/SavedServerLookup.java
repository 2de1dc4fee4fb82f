package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.discovery.RememberedNodes;
import io.ticketing.app.operations.settings.keyring.TokenStore;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Looks up the console's saved settings for a server that a command names by its address. */
public final class SavedServerLookup {
    private SavedServerLookup() {}

    /**
     * Returns the addresses that the user typed, with the saved TLS settings, protocol version and production or
     * read-only restrictions, if the console has saved this server.
     *
     * @param typed the server as the options describe it; its TLS options override the saved ones
     * @param named all client addresses that were given; {@code typed} may contain only some of them
     * @param warn receives a sentence about each mistake in the settings file
     */
    public static Target withSavedSettings(Target typed, List<HostPort> named, Consumer<String> warn) {
        SettingsFile.ofCurrentUser().ifPresent(settings -> reportMistakes(settings, warn));
        Profiles profiles = profilesIfReadable();
        Target known = profiles.settingsFor(named, typed.tunnel())
                .flatMap(Profile::target)
                .map(saved -> applySavedSettings(saved, typed))
                .orElse(typed);
        return known.with(known.safeguards().and(profiles.safeguardsOf(known, named)));
    }

    /** Returns whether one of these client addresses, of which there is at least one, is marked as read-only. */
    public static boolean isReadOnly(List<HostPort> nodes, Tunnel tunnel) {
        Target first = new Target("", List.of(new Endpoint(nodes.getFirst(), nodes.getFirst())), Tokens.NONE);
        return profilesIfReadable().safeguardsOf(first.with(tunnel), nodes).readOnly();
    }

    /**
     * Returns the server that is saved under this name.
     *
     * @param wrong creates the exception to throw if there is none, or more than one
     * @param warn receives a sentence about each mistake in the settings file
     */
    public static SavedServer named(String name, Function<String, RuntimeException> wrong, Consumer<String> warn) {
        SettingsFile settings = SettingsFile.ofCurrentUser()
                .orElseThrow(() ->
                        wrong.apply("Saved servers cannot be found, because this user has no home folder. Set HOME."));
        Profiles profiles = profiles(settings, wrong);
        reportMistakes(settings, warn);
        profiles.ambiguityOf(name).ifPresent(problem -> {
            throw wrong.apply(problem + " Until then, use --server.");
        });
        Profile profile = profiles.named(name)
                .map(profiles::withAllMarks)
                .orElseThrow(() ->
                        wrong.apply("The console has saved no server with the name \"" + name + "\" on this machine."));
        return new SavedServer(profile, TokenStore.beside(settings), SavedServer.Prompt::atTerminal, wrong);
    }

    private static void reportMistakes(SettingsFile settings, Consumer<String> warn) {
        settings.mistakes().forEach(mistake -> warn.accept(mistake.toString()));
    }

    /**
     * Returns the saved servers, or none if the settings file is unreadable. That is safe for commands that only
     * observe a server.
     */
    static Profiles profilesIfReadable() {
        Optional<SettingsFile> settings = SettingsFile.ofCurrentUser();
        try {
            return settings.isPresent() ? settings.get().profiles() : Profiles.NONE;
        } catch (IOException _) {
            return Profiles.NONE;
        }
    }

    /**
     * Returns whether neither the server nor one of these nodes of its cluster is marked as read-only. That is unknown
     * if the settings file is unreadable.
     */
    static boolean isKnownToBeWritable(Target target, List<HostPort> nodes) {
        Optional<SettingsFile> settings = SettingsFile.ofCurrentUser();
        try {
            Profiles profiles = settings.isPresent() ? settings.get().profiles() : Profiles.NONE;
            return !target.safeguards()
                    .and(profiles.safeguardsOf(target, nodes))
                    .readOnly();
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Throws if the settings file is unreadable, because it is then unknown whether the user has marked the server as
     * read-only or production. Call this method before sending a request.
     */
    public static void requireReadableMarks(Function<String, RuntimeException> wrong) {
        SettingsFile.ofCurrentUser().ifPresent(settings -> profiles(settings, wrong));
    }

    /**
     * Returns the saved servers.
     *
     * @param wrong creates the exception to throw if the settings file is unreadable
     */
    private static Profiles profiles(SettingsFile settings, Function<String, RuntimeException> wrong) {
        try {
            return settings.profiles();
        } catch (IOException unreadable) {
            throw wrong.apply("The saved servers and their marks cannot be read from " + settings.path() + ". "
                    + unreadable.getMessage()
                    + " Nothing was sent. Correct the file, move it away, or use the version that wrote it.");
        }
    }

    /** Returns the memory of the saved clusters' nodes, or empty if this user has no folder for settings. */
    static Optional<RememberedNodes> rememberedNodes() {
        return SettingsFile.ofCurrentUser()
                .map(settings -> new RememberedNodes(settings, SavedServerLookup::profilesIfReadable));
    }

    private static Target applySavedSettings(Target saved, Target typed) {
        return typed.observedAs(saved)
                .with(typed.tls() instanceof ClientTls.Off ? saved.tls() : typed.tls())
                .with(saved.wire())
                .withIdentity(saved.identity())
                .with(saved.safeguards());
    }
}
