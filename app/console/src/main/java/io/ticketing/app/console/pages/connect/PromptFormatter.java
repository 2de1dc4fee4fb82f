package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.pages.connect.ConnectViewModel.Prompt;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Profile;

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
            case Prompt.ConfirmTunnel question -> tunnelQuestion(question);
            case Prompt.PassphraseWanted wanted -> passphrasePrompt(wanted);
            case Prompt.NotFound notFound ->
                texts.text(
                        "prompt.notfound", notFound.problem(), notFound.server().name());
            case Prompt.TestedWithoutTokens tested -> texts.text("prompt.tested", tested.problem());
            case Prompt.TokensNotStored tokensNotStored -> texts.text("prompt.notkept", tokensNotStored.problem());
            case Prompt.TokensNotDeleted left -> texts.text("prompt.notforgotten", left.problem());
        };
    }

    private String tunnelQuestion(Prompt.ConfirmTunnel question) {
        Profile server = question.server();
        return question.isFromLink()
                ? texts.text("prompt.tunnel.link", server.client())
                : texts.text("prompt.tunnel", server.client());
    }

    /** Says what using the tunnel means. A command is shown in full. */
    String effectOf(Tunnel tunnel) {
        return switch (tunnel) {
            case Tunnel.None _ -> "";
            case Tunnel.Ssh ssh ->
                texts.text(ssh.logsInToNodes() ? "effect.ssh.nodes" : "effect.ssh", ssh.description());
            case Tunnel.Command command -> texts.text("effect.command", command.template());
            case Tunnel.Socks socks -> texts.text("effect.socks", socks.proxy());
        };
    }

    private String passphrasePrompt(Prompt.PassphraseWanted wanted) {
        return wanted.problem()
                .map(problem -> texts.text("prompt.closed", problem))
                .orElseGet(() -> texts.text(wanted.isNew() ? "prompt.passphrase.new" : "prompt.passphrase"));
    }
}
