package io.ticketing.app.keyring;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.foreign.ForeignLibrary;
import io.ticketing.app.foreign.ForeignLibrary.Function;
import io.ticketing.secret.SecretText;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The login keychain of macOS. Source: Keychain Services of Apple's Security framework. */
final class MacKeychain implements KeyRing {
    private static final int DONE = 0;
    private static final int NOT_FOUND = -25_300;
    /** errSecUserCanceled, errSecAuthFailed, errSecInteractionNotAllowed. */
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

    /** A text with its length, as these functions take them. */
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
    public KeyRingLookup read(SecretId entry) {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment length = memory.allocate(JAVA_INT);
            MemorySegment content = memory.allocate(ADDRESS);
            int status = find(entry, memory, length, content, NULL);
            if (status != DONE) {
                return status == NOT_FOUND ? new KeyRingLookup.Nothing() : new KeyRingLookup.Failed(trouble(status));
            }
            MemorySegment secret = content.get(ADDRESS, 0);
            String text = ForeignLibrary.text(secret, length.get(JAVA_INT, 0));
            freeContent.call(NULL, secret);
            return new KeyRingLookup.Found(SecretText.of(text));
        }
    }

    private int find(SecretId entry, Arena memory, MemorySegment length, MemorySegment content, MemorySegment item) {
        Bytes service = Bytes.of(service(entry), memory);
        Bytes account = Bytes.of(entry.server(), memory);
        return find.number(NULL, service.count(), service.at(), account.count(), account.at(), length, content, item);
    }

    @Override
    public Optional<KeyRingFailure> write(SecretId entry, SecretText secret) {
        Optional<KeyRingFailure> stuck = remove(entry);
        if (stuck.isPresent()) {
            return stuck;
        }
        try (Arena memory = Arena.ofConfined()) {
            Bytes service = Bytes.of(service(entry), memory);
            Bytes account = Bytes.of(entry.server(), memory);
            Bytes content = Bytes.of(secret.reveal(), memory);
            return outcome(add.number(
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
    public Optional<KeyRingFailure> remove(SecretId entry) {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment item = memory.allocate(ADDRESS);
            int status = find(entry, memory, NULL, NULL, item);
            if (status != DONE) {
                return status == NOT_FOUND ? Optional.empty() : outcome(status);
            }
            int deleted = delete.number(item.get(ADDRESS, 0));
            release.call(item.get(ADDRESS, 0));
            return outcome(deleted);
        }
    }

    private static Optional<KeyRingFailure> outcome(int status) {
        return status == DONE ? Optional.empty() : Optional.of(trouble(status));
    }

    private static KeyRingFailure trouble(int status) {
        return switch (status) {
            case CANCELLED, NOT_ALLOWED, NO_WINDOW -> new KeyRingFailure(KeyRingFailure.Kind.LOCKED);
            default -> new KeyRingFailure(KeyRingFailure.Kind.REFUSED, "OSStatus " + status);
        };
    }
}
