package io.ticketing.app.operations.analysis.grouping;

/**
 * What one key alone tells about its pattern.
 *
 * @param text the key with stars for the parts that are ids by their form
 * @param hasToken whether one of those ids is a {@linkplain RandomTokens random token}
 */
record KeyShape(String text, boolean hasToken) {
    static KeyShape of(String key) {
        StringBuilder shape = new StringBuilder(key.length());
        boolean hasToken = false;
        int from = 0;
        while (from < key.length()) {
            int tokenEnd = RandomTokens.end(key, from);
            hasToken = hasToken || tokenEnd > from;
            int end = Math.max(tokenEnd, IdSyntax.addressEnd(key, from));
            if (end > from) {
                shape.append(wildcard(key, from, end));
            } else {
                end = appendWord(shape, key, from);
            }
            if (end < key.length()) {
                shape.append(key.charAt(end));
            }
            from = end + 1;
        }
        return new KeyShape(shape.toString(), hasToken);
    }

    private static String wildcard(String key, int from, int end) {
        if (IdSyntax.segmentEnd(key, from) < end) {
            return "**";
        }
        // A lone star would not tell the reader which keys are meant.
        return from == 0 && key.indexOf('@', from, end) > 0 ? "*@*" : "*";
    }

    private static int appendWord(StringBuilder shape, String key, int from) {
        int end = IdSyntax.idEnd(key, from);
        if (end > from) {
            shape.append(IdSyntax.stem(key, from)).append('*');
        } else {
            end = IdSyntax.wordEnd(key, from);
            shape.append(key, from, end);
        }
        return end;
    }
}
