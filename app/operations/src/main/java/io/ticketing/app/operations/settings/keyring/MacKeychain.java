package io.ticketing.app.operations.settings.keyring;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import io.ticketing.app.operations.platform.foreign.ForeignLibrary.Function;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Stores secrets in the macOS login keychain, using the Keychain Services of Apple's Security framework. */
final class MacKeychain implements Keyring {
    private static final int DONE = 0;
    private static final int NOT_FOUND = -25_300;
    /** This and the next two constants are errSecUserCanceled, errSecAuthFailed and errSecInteractionNotAllowed. */
    private static final int CANCELLED = -128;

    private static final int NOT_ALLOWED = -25_293;
    private static final int NO_WINDOW = -25_308;

    private final ForeignLibrary library = new ForeignLibrary("/System/Library/Frameworks/Security.framework/Security");
    private final Function find = library.returningNumber(
            "SecKeychainFindGenericPassword", ADDRESS, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private final Function add = library.returningNumber(
            "SecKeychainAddGenericPassword", ADDRESS, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, ADDRESS);
    private final Function delete = library.returningNumber("SecKeychainItemDelete", ADDRESS);
    private final Function freeContent = library.returningNumber("SecKeychainItemFreeContent", ADDRESS, ADDRESS);
    private final Function release = library.returningNothing("CFRelease", ADDRESS);

    /** A string as the keychain functions take it: a pointer and a length in bytes. */
    private record Bytes(MemorySegment at, int count) {
        static Bytes of(String text, Arena memory) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            return new Bytes(memory.allocateFrom(java.lang.foreign.ValueLayout.JAVA_BYTE, utf8), utf8.length);
        }
    }

    private static String service(SecretId entry) {
        return "Ticketing " + entry.secret().title();
    }

    @Override
    public Optional<SecretText> read(SecretId entry) throws IOException {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment length = memory.allocate(JAVA_INT);
            MemorySegment content = memory.allocate(ADDRESS);
            int status = find(entry, memory, length, content, NULL);
            if (status == NOT_FOUND) {
                return Optional.empty();
            }
            check(status);
            MemorySegment secret = content.get(ADDRESS, 0);
            String text = ForeignLibrary.text(secret, length.get(JAVA_INT, 0));
            freeContent.call(NULL, secret);
            return Optional.of(SecretText.of(text));
        }
    }

    private int find(SecretId entry, Arena memory, MemorySegment length, MemorySegment content, MemorySegment item) {
        Bytes service = Bytes.of(service(entry), memory);
        Bytes account = Bytes.of(entry.server(), memory);
        return find.number(NULL, service.count(), service.at(), account.count(), account.at(), length, content, item);
    }

    @Override
    public void write(SecretId entry, SecretText secret) throws IOException {
        remove(entry);
        try (Arena memory = Arena.ofConfined()) {
            Bytes service = Bytes.of(service(entry), memory);
            Bytes account = Bytes.of(entry.server(), memory);
            Bytes content = Bytes.of(secret.reveal(), memory);
            check(add.number(
                    NULL,
                    service.count(),
                    service.at(),
                    account.count(),
                    account.at(),
                    content.count(),
                    content.at(),
                    NULL));
        }
    }

    @Override
    public void remove(SecretId entry) throws IOException {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment item = memory.allocate(ADDRESS);
            int status = find(entry, memory, NULL, NULL, item);
            if (status == NOT_FOUND) {
                return;
            }
            check(status);
            int deleted = delete.number(item.get(ADDRESS, 0));
            release.call(item.get(ADDRESS, 0));
            check(deleted);
        }
    }

    private static void check(int status) throws KeyringException {
        switch (status) {
            case DONE -> {}
            case CANCELLED, NOT_ALLOWED, NO_WINDOW -> throw new KeyringException(AppProblem.of("keyring.locked"));
            default -> throw new KeyringException(AppProblem.of("keyring.refused", "OSStatus " + status));
        }
    }
}
