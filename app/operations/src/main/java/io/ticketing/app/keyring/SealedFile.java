package io.ticketing.app.keyring;

import io.ticketing.app.settings.UpdateLock;
import io.ticketing.file.WholeFile;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Tokens in a file under a passphrase, which is asked for once a session: what stays in memory is the key. The file is read
 * anew for each call, so that two programs can use it. Thread-safe.
 */
public final class SealedFile implements KeyRing {
    private final Path path;
    private final SecureRandom random;
    private final Function<byte[], Sealing> sealings;
    private @Nullable Opened opened;

    /** The key that opens the file, and what it follows from. */
    private record Opened(Sealing sealing, SecretKeySpec key) {}

    /** What the passphrase of this file opens, or what is wrong. */
    private sealed interface Content {
        record Tokens(Map<String, String> byName) implements Content {}

        record Unknown(KeyRingFailure trouble) implements Content {}
    }

    /** The file there, which need not exist. */
    public SealedFile(Path path, SecureRandom random) {
        this(path, random, Sealing::with);
    }

    SealedFile(Path path, SecureRandom random, Function<byte[], Sealing> sealings) {
        this.path = path;
        this.random = random;
        this.sealings = sealings;
    }

    /** Whether there is one yet; the first passphrase makes it. */
    public boolean exists() {
        return Files.exists(path);
    }

    /** Whether a passphrase has opened it in this session. */
    public synchronized boolean isOpen() {
        return opened != null;
    }

    /** Opens the file, or makes one; empty, or why it stays closed. The passphrase is wiped. */
    public synchronized Optional<KeyRingFailure> open(char[] passphrase) {
        try {
            return exists() ? openExisting(passphrase) : UpdateLock.locked(path, () -> begin(passphrase));
        } catch (IOException unreadable) {
            return Optional.of(disk(unreadable));
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private Optional<KeyRingFailure> begin(char[] passphrase) throws IOException {
        if (exists()) {
            // Another console was quicker.
            return openExisting(passphrase);
        }
        Sealing sealing = sealings.apply(fresh(Sealing.SALT_BYTES));
        Opened first = new Opened(sealing, sealing.key(passphrase));
        Optional<KeyRingFailure> stuck = write(first, Map.of());
        if (stuck.isEmpty()) {
            opened = first;
        }
        return stuck;
    }

    private Optional<KeyRingFailure> openExisting(char[] passphrase) throws IOException {
        Optional<SealedBytes> file = SealedBytes.read(Files.readAllBytes(path));
        if (file.isEmpty()) {
            return Optional.of(new KeyRingFailure(KeyRingFailure.Kind.DAMAGED, path.toString()));
        }
        Sealing sealing = file.get().sealing();
        SecretKeySpec key = sealing.key(passphrase);
        if (file.get().open(key).isEmpty()) {
            return Optional.of(new KeyRingFailure(KeyRingFailure.Kind.WRONG_PASSPHRASE));
        }
        opened = new Opened(sealing, key);
        return Optional.empty();
    }

    @Override
    public synchronized KeyRingLookup read(SecretId entry) {
        return switch (content()) {
            case Content.Unknown(KeyRingFailure trouble) -> new KeyRingLookup.Failed(trouble);
            case Content.Tokens(Map<String, String> byName) -> {
                String secret = byName.get(name(entry));
                yield secret == null ? new KeyRingLookup.Nothing() : new KeyRingLookup.Found(SecretText.of(secret));
            }
        };
    }

    @Override
    public synchronized Optional<KeyRingFailure> write(SecretId entry, SecretText secret) {
        return change(tokens -> tokens.put(name(entry), secret.reveal()));
    }

    @Override
    public synchronized Optional<KeyRingFailure> remove(SecretId entry) {
        return change(tokens -> tokens.remove(name(entry)));
    }

    private Optional<KeyRingFailure> change(Consumer<Map<String, String>> change) {
        try {
            return UpdateLock.locked(path, () -> readAndWrite(change));
        } catch (IOException failed) {
            return Optional.of(disk(failed));
        }
    }

    private Optional<KeyRingFailure> readAndWrite(Consumer<Map<String, String>> change) {
        Opened now = opened;
        return switch (content()) {
            case Content.Unknown(KeyRingFailure trouble) -> Optional.of(trouble);
            case Content.Tokens(Map<String, String> byName) -> {
                Map<String, String> next = new TreeMap<>(byName);
                change.accept(next);
                yield now == null || next.equals(byName) ? Optional.empty() : write(now, next);
            }
        };
    }

    private Content content() {
        Opened now = opened;
        if (now == null) {
            return new Content.Unknown(new KeyRingFailure(KeyRingFailure.Kind.SEALED));
        }
        try {
            return SealedBytes.read(Files.readAllBytes(path))
                    .map(file -> content(file, now))
                    .orElseGet(() ->
                            new Content.Unknown(new KeyRingFailure(KeyRingFailure.Kind.DAMAGED, path.toString())));
        } catch (IOException unreadable) {
            return new Content.Unknown(disk(unreadable));
        }
    }

    /** Somebody may have put another file in its place since. */
    private Content content(SealedBytes file, Opened now) {
        return file.open(now.key())
                .<Content>map(plain -> new Content.Tokens(parsed(new String(plain, StandardCharsets.UTF_8))))
                .orElseGet(() -> {
                    opened = null;
                    return new Content.Unknown(new KeyRingFailure(KeyRingFailure.Kind.SEALED));
                });
    }

    private Optional<KeyRingFailure> write(Opened now, Map<String, String> tokens) {
        byte[] plain = text(tokens).getBytes(StandardCharsets.UTF_8);
        SealedBytes file = SealedBytes.of(now.sealing(), now.key(), fresh(Sealing.NONCE_BYTES), plain);
        try {
            WholeFile.writeWithBackup(path, file.written(), WholeFile.Readers.OWNER);
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(disk(failed));
        }
    }

    private static KeyRingFailure disk(IOException failed) {
        return new KeyRingFailure(KeyRingFailure.Kind.DISK, failed.toString());
    }

    private byte[] fresh(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Neither a kind nor a server has a NUL, and neither has a token that was typed. */
    private static String name(SecretId entry) {
        return entry.kind() + " " + entry.server();
    }

    private static String text(Map<String, String> tokens) {
        return tokens.entrySet().stream()
                .map(entry -> entry.getKey() + "\0" + entry.getValue() + "\0")
                .collect(Collectors.joining());
    }

    private static Map<String, String> parsed(String text) {
        String[] parts = text.split("\0", -1);
        Map<String, String> tokens = new TreeMap<>();
        for (int i = 0; i + 1 < parts.length; i += 2) {
            tokens.put(parts[i], parts[i + 1]);
        }
        return tokens;
    }
}
