package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.ConnectForm;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which saved server the form shows. That is either the selected server, whose addresses the user may change, or
 * the server whose address the user typed. Typed access tokens apply only to that server. Use this class only on the
 * JavaFX thread.
 */
final class ShownServer {
    private final TypedTokens tokens = new TypedTokens();
    private String edited = "";
    private String lookedUp = "";
    /**
     * The content that the form was filled with when a typed address matched a saved server, or null if none matched.
     */
    private @Nullable Profile recognized;

    private @Nullable Profile filled;

    /** Returns the form's content when it was last filled or saved, or null for a new server. */
    @Nullable
    Profile filled() {
        return filled;
    }

    TypedTokens tokens() {
        return tokens;
    }

    /**
     * Returns the identity of the server that the next save updates, or an empty string for a new server.
     */
    String edited() {
        return edited;
    }

    /** Selects a saved server, or a new one if {@code profile} is null. */
    void select(@Nullable Profile profile) {
        edited = profile == null ? "" : profile.id();
        lookedUp = edited;
        filled = profile;
        recognized = null;
        tokens.clear();
    }

    /** Records that the form was saved with this content. */
    void saved(Profile profile) {
        edited = profile.id();
        filled = profile;
    }

    /**
     * Returns what the form should show now that an address or a tunnel has been typed. A known address fills in its server, and an
     * unknown address clears what was filled in for the previous server. Returns empty if the form can stay as it is.
     *
     * @param form the current content of the fields
     */
    Optional<Profile> recognize(Profile form, Profiles saved) {
        Optional<Tunnel> tunnel = form.access().tunnel().value();
        if (tunnel.isEmpty() || form.id().equals(lookedUp)) {
            return Optional.empty();
        }
        lookedUp = form.id();
        List<HostPort> addresses = new ConnectForm(form.client(), "", "").addresses();
        return saved.settingsFor(addresses, tunnel.get())
                .map(known -> isBeingMoved(known, addresses, saved) ? Optional.<Profile>empty() : fillWith(known))
                .orElseGet(() -> clear(form));
    }

    /**
     * Returns whether the form is unchanged since it was filled in with the saved server that a typed address matched.
     */
    boolean isAsRecognized(Profile form) {
        return FormContent.of(form).equals(recognized);
    }

    /** Returns whether the user is only changing the selected server's list of nodes. */
    private boolean isBeingMoved(Profile known, List<HostPort> addresses, Profiles saved) {
        if (recognized != null) {
            return false;
        }
        boolean isSaved = saved.at(known.id()).isPresent();
        return isSaved
                ? known.id().equals(edited)
                : saved.at(edited).filter(shown -> shown.hasAnyOf(addresses)).isPresent();
    }

    private Optional<Profile> fillWith(Profile known) {
        select(null);
        lookedUp = known.id();
        filled = known;
        recognized = FormContent.of(known);
        return Optional.of(known);
    }

    private Optional<Profile> clear(Profile form) {
        Profile typed = hasObserverOfAnother(form) ? FormContent.withoutObserver(form) : form;
        Profile known = recognized;
        if (known == null) {
            return typed.equals(form) ? Optional.empty() : Optional.of(typed);
        }
        select(null);
        lookedUp = form.id();
        return Optional.of(FormContent.without(known, typed));
    }

    /**
     * Returns whether the client address is new while the field for the observer address still has the value of the
     * previously shown server.
     */
    private boolean hasObserverOfAnother(Profile form) {
        Profile before = filled;
        String observer = form.access().observer();
        if (before == null
                || observer.isBlank()
                || before.hasAnyOf(new ConnectForm(form.client(), "", "").addresses())) {
            return false;
        }
        return new ConnectForm(before.client(), observer, "")
                .target()
                .map(Target::observers)
                .equals(before.target().map(Target::observers));
    }
}
