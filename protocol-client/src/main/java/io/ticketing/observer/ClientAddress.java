package io.ticketing.observer;

/**
 * Joins and splits the text that identifies a client in a {@link Signal}. The text is the client's {@code host:port},
 * such as {@code 10.0.3.7:4000}. If the client connected with a named token, the name comes first, as in
 * {@code billing@10.0.3.7:4000}, so that clients that share a host or a NAT gateway can be told apart. See
 * {@code docs/adr/0028-named-client-tokens.md}.
 */
public final class ClientAddress {
    private static final int MAX_NAME_LENGTH = 63;

    private ClientAddress() {}

    /**
     * Returns the address with the name before it. A name that no server would accept is left out, so a name is always
     * safe to display.
     */
    public static String of(String tokenName, String address) {
        return address.isEmpty() || !isName(tokenName, tokenName.length()) ? address : tokenName + '@' + address;
    }

    /** Returns the name of the client's token, or an empty string if it has none. */
    public static String tokenName(String client) {
        return client.substring(0, nameLength(client));
    }

    /** Returns the client's address without the name of its token. */
    public static String withoutName(String client) {
        int length = nameLength(client);
        return length == 0 ? client : client.substring(length + 1);
    }

    private static int nameLength(String client) {
        int at = client.indexOf('@');
        return at < client.length() - 1 && isName(client, at) ? at : 0;
    }

    private static boolean isName(String text, int length) {
        if (length <= 0 || length > MAX_NAME_LENGTH) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            if (c >= 128 || !(Character.isLetterOrDigit(c) || c == '-' || c == '_')) {
                return false;
            }
        }
        return true;
    }
}
