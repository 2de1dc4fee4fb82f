package io.ticketing.app.ui.connect;

import io.ticketing.app.intent.Intent;
import io.ticketing.app.keyring.TokenStore;
import io.ticketing.app.keyring.TokenStore.Lookup;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.Profiles;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.app.state.Target;
import io.ticketing.app.state.Tokens;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Saved servers, and the way to a connection: the tokens are found first, wherever they are kept. On the JavaFX thread; what
 * may wait for people or a key ring runs elsewhere, and what comes of it counts only while nothing else was begun.
 */
public final class ConnectViewModel {
    private final SettingsKeeper settings;
    private final TokenStore tokenStore;
    private final Tokens environment;
    private final Consumer<Intent> intents;
    private final Executor slowWork;
    private final Executor fx;
    private final InstantSource clock;
    private final ReadOnlyObjectWrapper<Profiles> profiles;
    private final ReadOnlyObjectWrapper<Prompt> prompt = new ReadOnlyObjectWrapper<>(new Prompt.None());
    private final ShownServer shown = new ShownServer();
    private @Nullable Attempt attempt;

    /** What there is to say before there is a connection. */
    public sealed interface Prompt {
        /** Whether there is no connection before somebody has looked at it. */
        default boolean isInTheWay() {
            return !(this instanceof None || isAfterwards());
        }

        /** Whether it came up after the connection, or without one, and can be told in passing. */
        default boolean isAfterwards() {
            return this instanceof NotKept || this instanceof NotForgotten;
        }

        /** Nothing. */
        record None() implements Prompt {}

        /** The key ring is asked, and may be asking somebody. */
        record Asking(String server) implements Prompt {}

        /** The server asks for tokens that are kept nowhere. */
        record TokensWanted(Profile server) implements Prompt {}

        /** Somebody wants this server forgotten, which nothing brings back. */
        record ForgettingAsked(Profile server) implements Prompt {}

        /** The file of tokens needs its passphrase; a new one, if there is no file yet. */
        record PassphraseWanted(boolean isNew, Optional<Problem> problem) implements Prompt {}

        /** Tokens could not be read, so that there is no connection. */
        record NotFound(Profile server, Problem problem) implements Prompt {}

        /** The tokens are used, and not kept. */
        record NotKept(Problem problem) implements Prompt {}

        /** A forgotten server's tokens may still be where they were. */
        record NotForgotten(Problem problem) implements Prompt {}
    }

    /** A connection on its way. */
    private record Attempt(Profile profile, Target target, Tokens typed) {
        TokenPlace place() {
            return profile.tokens();
        }
    }

    /**
     * Begins with the servers that the settings have.
     *
     * @param environment tokens that count where none are typed and none are kept
     * @param slowWork runs what may take long; one thing after the other
     * @param fx brings results back to the JavaFX thread
     */
    public ConnectViewModel(
            SettingsKeeper settings,
            TokenStore tokenStore,
            Tokens environment,
            Consumer<Intent> intents,
            Executor slowWork,
            Executor fx,
            InstantSource clock) {
        this.settings = settings;
        this.tokenStore = tokenStore;
        this.environment = environment;
        this.intents = intents;
        this.slowWork = slowWork;
        this.fx = fx;
        this.clock = clock;
        this.profiles = new ReadOnlyObjectWrapper<>(settings.now().profiles());
    }

    /** The saved servers. */
    public ReadOnlyObjectProperty<Profiles> profilesProperty() {
        return profiles.getReadOnlyProperty();
    }

    /** What there is to say. */
    public ReadOnlyObjectProperty<Prompt> promptProperty() {
        return prompt.getReadOnlyProperty();
    }

    /** Which tokens the environment has. */
    Tokens environment() {
        return environment;
    }

    /** What stands in the form's fields for tokens. */
    TypedTokens typedTokens() {
        return shown.tokens();
    }

    /**
     * The form shows this one from now on, and what is saved next is this one, changed; also if its addresses are others then.
     * Null for a new one. A token that was typed for another server is gone.
     */
    void edit(@Nullable Profile profile) {
        shown.select(profile);
    }

    /**
     * What the form has to show, now that its address is typed, so that nobody writes over a saved server unseen. Empty if it may
     * stay as it is.
     *
     * @param form what its fields say
     */
    Optional<Profile> recognize(Profile form) {
        return shown.recognize(form, profiles.get());
    }

    /** Another saved server that has this name already, so that it could not be told by it. */
    Optional<Profile> namesake(Target target) {
        return profiles.get()
                .named(target.name())
                .filter(other -> !other.client().equals(target.clientText())
                        && !other.client().equals(shown.edited()));
    }

    /** Saves a server, and keeps the tokens that were typed for it where it says. */
    public void save(Profile profile, Tokens typed) {
        Profile saved = put(profile);
        keep(saved.tokens(), saved.client(), typed);
    }

    /** With another name and other addresses it is another server, whatever the form was filled from. */
    private Profile put(Profile form) {
        Profile profile = profiles.get().updated(form, shown.filled());
        String earlier = profiles.get()
                .at(shown.edited())
                .filter(before -> before.name().equalsIgnoreCase(profile.name()))
                .map(Profile::client)
                .orElse("");
        change(now -> now.replacing(earlier, profile));
        shown.saved(form);
        return profile;
    }

    private void change(UnaryOperator<Profiles> change) {
        settings.change(now -> now.with(change.apply(now.profiles())));
        refresh();
    }

    /** Shows the servers that the settings have by now. */
    public void refresh() {
        profiles.set(settings.now().profiles());
    }

    /**
     * Connects to what the form says. Where that is only what is known of a saved server, or of a node of one, there is nothing to
     * save.
     */
    void connectToShown(Profile form) {
        Tokens typed = typedTokens().take();
        form.target()
                .filter(target -> typed.isNone() && shown.isAsRecognized(form))
                .filter(target -> profiles.get().of(target).isPresent())
                .ifPresentOrElse(
                        target -> connect(profiles.get().leadingTo(target), Tokens.NONE), () -> connect(form, typed));
    }

    /** Connects to a saved server, whatever the form shows. */
    public void open(Profile saved) {
        saved.target().ifPresent(target -> connect(target, Tokens.NONE));
    }

    /** Saves what the form says and connects to it; typed tokens count before all others. */
    public void connect(Profile profile, Tokens typed) {
        boolean asks = profile.tokens() == TokenPlace.NONE && !typed.isNone();
        Profile form = asks ? profile.with(TokenPlace.ASKED) : profile;
        Profile saved = put(form.usedAt(clock.instant()));
        saved.target().ifPresent(target -> begin(new Attempt(saved, target, typed)));
    }

    /** Connects to a server with the tokens that are kept for it, if it is saved; otherwise with these. */
    public void connect(Target target, Tokens otherwise) {
        profiles.get()
                .of(target)
                .ifPresentOrElse(
                        profile -> {
                            change(now -> now.with(profile.usedAt(clock.instant())));
                            begin(new Attempt(profile, target, Tokens.NONE));
                        },
                        () -> {
                            cancel();
                            intents.accept(new Intent.Connect(target.with(otherwise)));
                        });
    }

    /** Whatever was begun leads to no connection any more. */
    public void cancel() {
        attempt = null;
        prompt.set(new Prompt.None());
    }

    private void begin(Attempt next) {
        attempt = next;
        boolean isEnough = next.place() != TokenPlace.FILE && next.typed().isBoth();
        if (next.place().isKept() && !isEnough) {
            look(next);
        } else {
            proceed(next, environment);
        }
    }

    private void look(Attempt now) {
        prompt.set(new Prompt.Asking(now.target().name()));
        whileCurrent(now, () -> tokenStore.find(now.place(), now.profile().client()), found -> looked(now, found));
    }

    @SuppressWarnings("ReferenceEquality")
    private <T> void whileCurrent(Attempt now, Supplier<T> work, Consumer<T> then) {
        slowWork.execute(() -> {
            T result = work.get();
            fx.execute(() -> {
                if (attempt == now) {
                    then.accept(result);
                }
            });
        });
    }

    private void looked(Attempt now, Lookup found) {
        switch (found) {
            case Lookup.Found(Tokens kept) -> proceed(now, environment.overriddenBy(kept));
            case Lookup.Sealed(boolean isNew) -> prompt.set(new Prompt.PassphraseWanted(isNew, Optional.empty()));
            case Lookup.Failed(Problem problem) -> proceedWithout(now, problem);
        }
    }

    /** With what is at hand, if that is something. */
    private void proceedWithout(Attempt now, Problem problem) {
        if (environment.overriddenBy(now.typed()).isNone()) {
            attempt = null;
            prompt.set(new Prompt.NotFound(now.profile(), problem));
        } else {
            proceed(now, environment);
        }
    }

    private void proceed(Attempt now, Tokens known) {
        Tokens all = known.overriddenBy(now.typed());
        if (now.place() != TokenPlace.NONE && all.isNone()) {
            attempt = null;
            prompt.set(new Prompt.TokensWanted(now.profile()));
            return;
        }
        cancel();
        intents.accept(new Intent.Connect(now.target().with(all)));
        keep(now.place(), now.profile().client(), now.typed());
    }

    private void keep(TokenPlace place, String server, Tokens typed) {
        if (place.isKept() && !typed.isNone()) {
            tell(() -> tokenStore.keep(place, server, typed), Prompt.NotKept::new);
        }
    }

    private void tell(Supplier<Optional<Problem>> work, Function<Problem, Prompt> words) {
        slowWork.execute(() -> work.get().ifPresent(problem -> fx.execute(() -> prompt.set(words.apply(problem)))));
    }

    /** Opens the file of tokens and goes on; the passphrase is wiped. */
    void unseal(char[] passphrase) {
        Attempt now = attempt;
        if (now == null || !(prompt.get() instanceof Prompt.PassphraseWanted wanted)) {
            return;
        }
        prompt.set(new Prompt.Asking(now.target().name()));
        whileCurrent(now, () -> tokenStore.open(passphrase), problem -> {
            if (problem.isPresent()) {
                prompt.set(new Prompt.PassphraseWanted(wanted.isNew(), problem));
            } else {
                look(now);
            }
        });
    }

    /** Asks whether to forget a server: a key pressed by reflex must not. */
    void askToForget(Profile profile) {
        cancel();
        prompt.set(new Prompt.ForgettingAsked(profile));
    }

    /** Forgets the server that was asked about, and its tokens wherever they are kept. */
    void forget() {
        if (prompt.get() instanceof Prompt.ForgettingAsked(Profile server)) {
            cancel();
            forget(server);
        }
    }

    private void forget(Profile profile) {
        change(now -> now.without(profile.client()));
        if (profile.tokens().isKept()) {
            tell(() -> tokenStore.forget(profile.tokens(), profile.client()), Prompt.NotForgotten::new);
        }
    }

    /** Takes in what somebody handed on: all of it, or else nothing, and says why. */
    Optional<Problem> take(List<Profile> more) {
        if (!settings.now().profiles().hasRoomFor(more)) {
            return Optional.of(AppProblem.of("profiles.many", Profiles.MAX));
        }
        change(now -> now.withImported(more));
        return Optional.empty();
    }
}
