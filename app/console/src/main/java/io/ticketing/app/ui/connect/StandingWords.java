package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.ui.connect.ConnectViewModel.Standing;
import io.ticketing.app.words.Texts;
import java.util.Locale;

/** What a standing is called, with the next move. */
public final class StandingWords {
    private final Texts texts = Texts.beside(StandingWords.class);

    /** One or two sentences; empty when there is nothing to say. */
    public String of(Standing standing) {
        return switch (standing) {
            case Standing.Calm _ -> "";
            case Standing.Asking asking -> texts.text("standing.asking", asking.server());
            case Standing.TokensWanted wanted ->
                texts.text("standing.tokens", wanted.server().name());
            case Standing.ForgettingAsked(Profile server) ->
                texts.text("standing.forget", server.name(), server.client());
            case Standing.PassphraseWanted wanted -> ofPassphrase(wanted);
            case Standing.NotFound notFound ->
                texts.text(
                        "standing.notfound",
                        notFound.trouble(),
                        notFound.server().name());
            case Standing.NotKept notKept -> texts.text("standing.notkept", notKept.trouble());
            case Standing.NotForgotten left -> texts.text("standing.notforgotten", left.trouble());
        };
    }

    private String ofPassphrase(Standing.PassphraseWanted wanted) {
        return wanted.trouble()
                .map(trouble -> texts.text("standing.closed", trouble))
                .orElseGet(() -> texts.text(wanted.isNew() ? "standing.passphrase.new" : "standing.passphrase"));
    }

    }
