package io.ticketing.tls;

import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a PEM file of certificates, keys or both. It accepts blocks in any order with any text between them, any line
 * endings and indentation, and UTF-8 or UTF-16. Certificates may also be in binary form (DER). Every
 * {@link IOException} has a message for the user, which names the file and never shows a key. This class is immutable.
 */
public final class PemFile {
    /** The size limit, which is many times the size of a system's CA bundle. */
    private static final int MAX_BYTES = 8 << 20;

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final String TRUSTED = "TRUSTED CERTIFICATE";
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", TRUSTED, "PKCS7");
    private static final String KEY = "PRIVATE KEY";
    private static final String PKCS1_KEY = "RSA PRIVATE KEY";
    private static final String SEC1_KEY = "EC PRIVATE KEY";
    private static final String ENCRYPTION_HEADER = "DEK-Info:";

    private final Path file;
    private final byte[] bytes;
    private final List<Block> blocks = new ArrayList<>();

    private record Block(String label, String body, int number) {}

    private PemFile(Path file, byte[] bytes) throws IOException {
        this.file = file;
        this.bytes = bytes;
        // PEM is ASCII, so removing the zero bytes also decodes UTF-16 of either byte order.
        String text = new String(bytes, StandardCharsets.ISO_8859_1).replace("\0", "");
        Matcher begin = BEGIN.matcher(text);
        int end = 0;
        while (begin.find(end)) {
            String label = begin.group(1);
            end = text.indexOf("-----END " + label + "-----", begin.end());
            if (end < 0) {
                throw new ProblemException(Problem.of("tls.pem.cut", file, label));
            }
            blocks.add(new Block(label, text.substring(begin.end(), end), blocks.size() + 1));
        }
    }

    /**
     * Reads and parses the file.
     *
     * @throws IOException if the file cannot be read, is over 8 MiB or is truncated
     */
    public static PemFile read(Path file) throws IOException {
        try {
            return new PemFile(file, TextFile.bytes(file, MAX_BYTES));
        } catch (UnreadableText unreadable) {
            throw new ProblemException(unreadable.problem(Problem.of("text.named", file)), unreadable);
        }
    }

    /**
     * Returns the certificates in the file's order, without duplicates.
     *
     * @throws IOException if there is no certificate, or one is damaged
     */
    public List<X509Certificate> certificates() throws IOException {
        Set<X509Certificate> found = new LinkedHashSet<>(blocks.isEmpty() ? parse(bytes) : List.of());
        for (Block block : blocks) {
            if (CERTIFICATES.contains(block.label())) {
                List<X509Certificate> parsed =
                        block.label().equals(TRUSTED) ? parseFirst(decode(block)) : parse(decode(block));
                if (parsed.isEmpty()) {
                    throw damaged(block);
                }
                found.addAll(parsed);
            }
        }
        if (found.isEmpty()) {
            throw new ProblemException(
                    blocks.isEmpty()
                            ? Problem.of("tls.pem.empty", file)
                            : Problem.of("tls.pem.other", file, blocks.get(0).label()));
        }
        return List.copyOf(found);
    }

    /** Parses certificates, or returns an empty list if the bytes are not valid certificates. */
    private static List<X509Certificate> parse(byte[] der) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(der)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException none) {
            return List.of();
        }
    }

    /**
     * Parses only the first certificate, for blocks in which OpenSSL's trust settings follow it. Returns an empty list
     * if it is invalid.
     */
    private static List<X509Certificate> parseFirst(byte[] der) {
        try {
            return List.of((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
        } catch (CertificateException none) {
            return List.of();
        }
    }

    /** Returns whether the file has a private key in any format, even an unsupported one. */
    public boolean hasPrivateKey() {
        return blocks.stream().anyMatch(block -> block.label().endsWith(KEY));
    }

    /**
     * Returns the first unencrypted private key, or empty if there is none. If no key is in PKCS #8 format, a key in
     * PKCS #1 or SEC 1 format is converted.
     *
     * @throws IOException if that key is damaged
     */
    public Optional<PKCS8EncodedKeySpec> privateKey() throws IOException {
        Optional<Block> key = unencrypted(KEY).or(() -> unencrypted(PKCS1_KEY, SEC1_KEY));
        return key.isEmpty() ? Optional.empty() : Optional.of(new PKCS8EncodedKeySpec(asPkcs8(key.get())));
    }

    private Optional<Block> unencrypted(String... labels) {
        return blocks.stream()
                .filter(block -> List.of(labels).contains(block.label()))
                .filter(block -> !block.body().contains(ENCRYPTION_HEADER))
                .findFirst();
    }

    private byte[] asPkcs8(Block key) throws IOException {
        try {
            return switch (key.label()) {
                case PKCS1_KEY -> Pkcs8.ofPkcs1(decode(key));
                case SEC1_KEY -> Pkcs8.ofSec1(decode(key));
                default -> decode(key);
            };
        } catch (IllegalArgumentException malformed) {
            throw damaged(key);
        }
    }

    private byte[] decode(Block block) throws IOException {
        if (BEGIN.matcher(block.body()).find()) {
            throw damaged(block);
        }
        try {
            // PEM that was copied from JSON has escaped line endings.
            return Base64.getMimeDecoder()
                    .decode(block.body().replace("\\n", "").replace("\\r", ""));
        } catch (IllegalArgumentException noBase64) {
            throw damaged(block);
        }
    }

    private IOException damaged(Block block) {
        return new ProblemException(Problem.of("tls.pem.damaged", file, block.number(), block.label()));
    }
}
