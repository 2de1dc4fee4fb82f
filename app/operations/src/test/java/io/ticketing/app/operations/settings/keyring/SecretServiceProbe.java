package io.ticketing.app.operations.settings.keyring;

import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A test program that runs commands against the keyring on its D-Bus session, and prints one line for each. */
final class SecretServiceProbe {
    private static final SecretId ENTRY = new SecretId(SecretName.CLIENT_TOKEN, "db7:5225");

    private SecretServiceProbe() {}

    /** Runs each argument as a command: read, quiet, forget or lock. Any other argument is stored as the secret. */
    public static void main(String[] steps) throws IOException, InterruptedException {
        Keyring keyring = new SecretService();
        for (String step : steps) {
            try {
                print(take(step, keyring));
            } catch (KeyringException exception) {
                print(exception.problem().code());
            }
        }
    }

    private static String lock() throws IOException, InterruptedException {
        Process lock = new ProcessBuilder(
                        "dbus-send",
                        "--session",
                        "--print-reply",
                        "--dest=org.freedesktop.secrets",
                        "/org/freedesktop/secrets",
                        "org.freedesktop.Secret.Service.Lock",
                        "array:objpath:/org/freedesktop/secrets/collection/login")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return lock.waitFor() == 0 ? "locked" : "not locked";
    }

    private static String take(String step, Keyring keyring) throws IOException, InterruptedException {
        return switch (step) {
            case "read" -> keyring.read(ENTRY).map(SecretText::reveal).orElse("NOTHING");
            case "quiet" -> keyring.readsWithoutPrompt(ENTRY) ? "no prompt" : "may prompt";
            case "lock" -> lock();
            case "forget" -> {
                keyring.remove(ENTRY);
                yield "forgotten";
            }
            default -> {
                keyring.write(ENTRY, SecretText.of(step));
                yield "kept";
            }
        };
    }

    private static void print(String line) {
        byte[] utf8 = (line + "\n").getBytes(StandardCharsets.UTF_8);
        System.out.write(utf8, 0, utf8.length);
        System.out.flush();
    }
}
