package io.ticketing.app.operations.settings.keyring;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.UpdateLock;
import io.ticketing.file.WholeFile;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Stores tokens in a file that is encrypted with a passphrase. The passphrase is needed once per session, and only the
 * derived key stays in memory. Each call reads the file again, so two programs can share it. This class is thread-safe.
 */
public final class EncryptedTokenFile implements Keyring {
    private final Path path;
    private final SecureRandom random;
    private final Function<byte[], TokenEncryption> encryptionForSalt;
    private @Nullable Opened opened;

    /** The file's key and the parameters that it was derived with. */
    private record Opened(TokenEncryption encryption, SecretKeySpec key) {}

    /** Creates a keyring for this path. The file need not exist yet. */
    public EncryptedTokenFile(Path path, SecureRandom random) {
        this(path, random, TokenEncryption::with);
    }

    EncryptedTokenFile(Path path, SecureRandom random, Function<byte[], TokenEncryption> encryptionForSalt) {
        this.path = path;
        this.random = random;
        this.encryptionForSalt = encryptionForSalt;
    }

    /** Returns whether the file exists. It is created when the first passphrase is entered. */
    public boolean exists() {
        return Files.exists(path);
    }

    /** Returns whether the file has been unlocked in this session. */
    public synchronized boolean isOpen() {
        return opened != null;
    }

    /** Unlocks the file, or creates it if it does not exist. The passphrase array is overwritten with zeros. */
    synchronized void open(char[] passphrase) throws IOException {
        try {
            opened = exists() ? openExisting(passphrase) : UpdateLock.locked(path, () -> begin(passphrase));
        } finally {
            Arrays.fill(passphrase, '\0');
        }
    }

    private Opened begin(char[] passphrase) throws IOException {
        if (exists()) {
            // Another console has created the file in the meantime.
            return openExisting(passphrase);
        }
        TokenEncryption encryption = encryptionForSalt.apply(randomBytes(TokenEncryption.SALT_BYTES));
        Opened first = new Opened(encryption, encryption.deriveKey(passphrase));
        store(first, Map.of());
        return first;
    }

    private Opened openExisting(char[] passphrase) throws IOException {
        EncryptedBytes file = stored();
        SecretKeySpec key = file.encryption().deriveKey(passphrase);
        if (file.decrypt(key).isEmpty()) {
            throw new KeyringException(AppProblem.of("keyring.passphrase"));
        }
        return new Opened(file.encryption(), key);
    }

    @Override
    public synchronized Optional<SecretText> read(SecretId entry) throws IOException {
        return Optional.ofNullable(tokens().get(name(entry))).map(SecretText::of);
    }

    @Override
    public synchronized void write(SecretId entry, SecretText secret) throws IOException {
        change(tokens -> tokens.put(name(entry), secret.reveal()));
    }

    @Override
    public synchronized void remove(SecretId entry) throws IOException {
        change(tokens -> tokens.remove(name(entry)));
    }

    private void change(Consumer<Map<String, String>> change) throws IOException {
        UpdateLock.locked(path, () -> {
            Map<String, String> before = tokens();
            Map<String, String> next = new TreeMap<>(before);
            change.accept(next);
            if (!next.equals(before)) {
                store(Objects.requireNonNull(opened), next);
            }
            return next;
        });
    }

    private Map<String, String> tokens() throws IOException {
        Optional<byte[]> plain = opened == null ? Optional.empty() : stored().decrypt(opened.key());
        if (plain.isEmpty()) {
            // The file may have been replaced since it was unlocked.
            opened = null;
            throw new KeyringException(AppProblem.of("keyring.sealed"));
        }
        return parsed(new String(plain.get(), StandardCharsets.UTF_8));
    }

    private EncryptedBytes stored() throws IOException {
        return EncryptedBytes.read(Files.readAllBytes(path))
                .orElseThrow(() -> new KeyringException(AppProblem.of("keyring.damaged", path)));
    }

    private void store(Opened now, Map<String, String> tokens) throws IOException {
        byte[] plain = text(tokens).getBytes(StandardCharsets.UTF_8);
        EncryptedBytes file =
                EncryptedBytes.of(now.encryption(), now.key(), randomBytes(TokenEncryption.NONCE_BYTES), plain);
        WholeFile.writeWithBackup(path, file.toBytes(), WholeFile.Readers.OWNER);
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    /**
     * Returns the name of an entry in the file. Names and tokens are separated by NUL, which cannot occur in a secret's
     * name, a server address or a token that the user typed.
     */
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
