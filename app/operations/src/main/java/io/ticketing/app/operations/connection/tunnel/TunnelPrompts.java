package io.ticketing.app.operations.connection.tunnel;

import java.util.Optional;

/**
 * Asks the user what {@code ssh} would ask in a terminal. A tunnel calls these methods on its own threads, one question
 * at a time. They block until the user answers. When the tunnel is closed, the thread is interrupted, and the method
 * should withdraw the question and return.
 */
public interface TunnelPrompts {
    /** Declines every question, for work that nobody watches. */
    TunnelPrompts NONE = new TunnelPrompts() {
        @Override
        public Optional<String> secret(String prompt) {
            return Optional.empty();
        }

        @Override
        public boolean confirm(String question) {
            return false;
        }
    };

    /**
     * Asks for a passphrase, a password or a one-time code.
     *
     * @param prompt the text of {@code ssh}, which names the key or the host
     * @return the answer, or empty if the user declines
     */
    Optional<String> secret(String prompt);

    /**
     * Asks for yes or no, usually whether to trust a new host key.
     *
     * @param question the text of {@code ssh}, which may have several lines
     */
    boolean confirm(String question);

    /** Returns a new notice without waiting, or empty if nobody would see it. Several can be open at once. */
    default Optional<LoginNotice> openNotice() {
        return Optional.empty();
    }
}
