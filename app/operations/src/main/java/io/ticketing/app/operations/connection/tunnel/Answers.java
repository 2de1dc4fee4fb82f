package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.connection.tunnel.Askpass.Question;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the questions of all logins of one tunnel, and asks the user as seldom as possible. Passphrases and passwords
 * stay in memory while the tunnel is open, for the logins to nodes and for restarts. One-time codes are never reused.
 * This class is thread-safe.
 */
final class Answers {
    /** The prompts whose answers {@code ssh} checks itself. */
    private static final Pattern LOCAL =
            Pattern.compile("Enter passphrase for key '.*':|The authenticity of host (?s:.*)");

    private static final Pattern PASSWORD = Pattern.compile("[^\\s(]\\S*'s password:|\\(\\S+\\) Password:");

    private final TunnelPrompts prompts;
    private final BooleanSupplier marksServerPrompts;
    private final ReentrantLock oneAtATime = new ReentrantLock(true);
    private final Map<String, String> remembered = new ConcurrentHashMap<>();
    private final Set<String> declined = new HashSet<>();

    /**
     * Creates an instance that remembers nothing yet.
     *
     * @param marksServerPrompts whether {@code ssh} puts the host's name before a prompt that a server has sent. If it
     *     does not, a server could ask for a remembered passphrase, so no answer is reused
     */
    Answers(TunnelPrompts prompts, BooleanSupplier marksServerPrompts) {
        this.prompts = prompts;
        this.marksServerPrompts = marksServerPrompts;
    }

    /** Starts the questions of one attempt to log in. */
    Dialogue newDialogue() {
        return new Dialogue();
    }

    private Optional<String> ask(Question question, List<String> introduction) {
        String text =
                Stream.concat(introduction.stream(), Stream.of(question.text())).collect(Collectors.joining("\n"));
        if (question.isYesOrNo()) {
            return prompts.confirm(text) ? Optional.of("yes") : Optional.empty();
        }
        return prompts.secret(text);
    }

    /** The questions of one attempt to log in. Only the thread of that attempt uses it. */
    final class Dialogue {
        private record Asked(String asker, String text) {}

        private final Map<Asked, String> given = new HashMap<>();
        private final Map<String, String> passwords = new HashMap<>();
        private boolean hasAskedUser;

        private Dialogue() {}

        /**
         * Returns the answer, or empty if the user declines or has declined the same question before.
         *
         * @param introduction returns the lines to show above the question, and is called only if the user is asked
         */
        Optional<String> answer(Question question, Supplier<List<String>> introduction) throws InterruptedException {
            oneAtATime.lockInterruptibly();
            try {
                String text = question.text();
                Asked asked = new Asked(question.asker(), text);
                // A process repeats a question only if the answer was wrong.
                Optional.ofNullable(given.get(asked)).ifPresent(wrong -> remembered.remove(text, wrong));
                if (declined.contains(text)) {
                    return Optional.empty();
                }
                hasAskedUser |= !remembered.containsKey(text);
                Optional<String> answer =
                        Optional.ofNullable(remembered.get(text)).or(() -> ask(question, introduction.get()));
                answer.ifPresentOrElse(value -> keep(asked, value), () -> declined.add(text));
                return answer;
            } finally {
                oneAtATime.unlock();
            }
        }

        private void keep(Asked asked, String answer) {
            given.put(asked, answer);
            if (!marksServerPrompts.getAsBoolean()) {
                return;
            }
            if (LOCAL.matcher(asked.text()).matches()) {
                remembered.put(asked.text(), answer);
            } else if (PASSWORD.matcher(asked.text()).matches()) {
                passwords.put(asked.text(), answer);
            }
        }

        /** Remembers the passwords. Until the login has worked, they may be wrong and must not be sent again. */
        void succeeded() {
            remembered.putAll(passwords);
        }

        boolean hasAskedUser() {
            return hasAskedUser;
        }
    }
}
