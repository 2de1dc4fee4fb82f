package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.TokenChoice;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.file.NameSuggester;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** The names that the steps read so far have given to fencing tokens. */
final class TokenNames {
    private final Set<String> tokenNames = new HashSet<>();

    Optional<String> define(YamlFields fields) {
        Optional<String> name = fields.text("as", AppProblem.of("scenario.is.as"));
        name.ifPresent(tokenNames::add);
        return name;
    }

    TokenChoice token(YamlFields fields) {
        Optional<String> text = fields.text("token", AppProblem.of("scenario.is.token"));
        if (text.isEmpty()) {
            return new TokenChoice.Latest();
        }
        OptionalLong number = unsigned(text.get());
        if (number.isPresent()) {
            return new TokenChoice.Literal(number.getAsLong());
        }
        if (!tokenNames.contains(text.get())) {
            fields.problem(
                    "token",
                    AppProblem.of(
                            "scenario.token",
                            text.get(),
                            (tokenNames.isEmpty()
                                    ? AppProblem.of("scenario.token.name", text.get())
                                    : NameSuggester.hint(text.get(), tokenNames))));
        }
        return new TokenChoice.Named(text.get());
    }

    private static OptionalLong unsigned(String text) {
        try {
            return OptionalLong.of(Long.parseUnsignedLong(text));
        } catch (NumberFormatException name) {
            return OptionalLong.empty();
        }
    }
}
