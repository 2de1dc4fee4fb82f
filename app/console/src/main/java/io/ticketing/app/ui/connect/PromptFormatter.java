package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.ui.connect.ConnectViewModel.Prompt;
import io.ticketing.app.words.Texts;

/** Formats a prompt as a message that includes what to do next. */
public final class PromptFormatter {
    private final Texts texts = Texts.forPackageOf(PromptFormatter.class);

    /** Returns one or two sentences, or an empty string if there is nothing to show. */
    public String of(Prompt prompt) {
        return switch (prompt) {
            case Prompt.None _ -> "";
            case Prompt.LookingUpTokens tokens -> texts.text("prompt.asking", tokens.server());
            case Prompt.TokensWanted wanted ->
                texts.text("prompt.tokens", wanted.server().name());
            case Prompt.ConfirmForget(Profile server) -> texts.text("prompt.forget", server.name(), server.client());
            case Prompt.PassphraseWanted wanted -> passphrasePrompt(wanted);
            case Prompt.NotFound notFound ->
                texts.text(
                        "prompt.notfound", notFound.problem(), notFound.server().name());
            case Prompt.TestedWithoutTokens tested -> texts.text("prompt.tested", tested.problem());
            case Prompt.TokensNotStored tokensNotStored -> texts.text("prompt.notkept", tokensNotStored.problem());
            case Prompt.TokensNotDeleted left -> texts.text("prompt.notforgotten", left.problem());
        };
    }

    private String passphrasePrompt(Prompt.PassphraseWanted wanted) {
        return wanted.problem()
                .map(problem -> texts.text("prompt.closed", problem))
                .orElseGet(() -> texts.text(wanted.isNew() ? "prompt.passphrase.new" : "prompt.passphrase"));
    }
}
