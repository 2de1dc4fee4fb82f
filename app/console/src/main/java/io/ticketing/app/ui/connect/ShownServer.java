package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.ConnectForm;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.Profiles;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which saved server the form shows: the one that was selected, whose addresses may be changed, or the one whose address was
 * typed. Tokens are typed for it alone. On the JavaFX thread.
 */
final class ShownServer {
    private final TypedTokens tokens = new TypedTokens();
    private String edited = "";
    private String lookedUp = "";
    /** What the form was filled with when an address was known; null while nothing was. */
    private @Nullable Profile recognized;

    private @Nullable Profile filled;

    /** What the form said when it was last filled or saved; null for a new one. */
    @Nullable
    Profile filled() {
        return filled;
    }

    /** What stands in the fields for tokens. */
    TypedTokens tokens() {
        return tokens;
    }

    /** The client addresses, as they are saved, of the server that the next save changes; empty for a new one. */
    String edited() {
        return edited;
    }

    /** This one was selected; null for a new one. */
    void select(@Nullable Profile profile) {
        edited = profile == null ? "" : profile.client();
        lookedUp = edited;
        filled = profile;
        recognized = null;
        tokens.clear();
    }

    /** This is what was saved. */
    void saved(Profile profile) {
        edited = profile.client();
        filled = profile;
    }

    /**
     * What the form has to show, now that its address is typed: what is known of it, or no more of a server that was known
     * before. Empty if it may stay as it is.
     *
     * @param form what its fields say
     */
    Optional<Profile> recognize(Profile form, Profiles saved) {
        if (form.client().equals(lookedUp)) {
            return Optional.empty();
        }
        lookedUp = form.client();
        List<HostPort> addresses = new ConnectForm(form.client(), "", "").addresses();
        return saved.known(addresses)
                .map(known -> isBeingMoved(known, addresses, saved) ? Optional.<Profile>empty() : fillWith(known))
                .orElseGet(() -> clear(form));
    }

    /** Whether the form says what it was filled with when its address was known, and nothing else. */
    boolean isAsRecognized(Profile form) {
        return FormContent.of(form).equals(recognized);
    }

    /** Whether the selected server only gets fewer or other nodes. */
    private boolean isBeingMoved(Profile known, List<HostPort> addresses, Profiles saved) {
        if (recognized != null) {
            return false;
        }
        boolean isSaved = saved.at(known.client()).isPresent();
        return isSaved
                ? known.client().equals(edited)
                : saved.at(edited).filter(shown -> shown.hasAnyOf(addresses)).isPresent();
    }

    private Optional<Profile> fillWith(Profile known) {
        select(null);
        lookedUp = known.client();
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
        lookedUp = form.client();
        return Optional.of(FormContent.without(known, typed));
    }

    /** Whether the address is a new one, while the observer field still says what it said for the server that was shown before. */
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
