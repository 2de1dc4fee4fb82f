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
 * A file of certificates, keys or both, as tools and editors save it: blocks in any order with any text between them, any line ends
 * and indentation, UTF-8 or UTF-16. Certificates may also be in binary form (DER). Immutable. Every {@link IOException} has a sentence
 * for people, which names the file and shows nothing of a key.
 */
public final class PemFile {
    /** Many times all the authorities that a system trusts. */
    private static final int LARGEST_BYTES = 8 << 20;

    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");
    private static final String TRUSTED = "TRUSTED CERTIFICATE";
    private static final Set<String> CERTIFICATES = Set.of("CERTIFICATE", "X509 CERTIFICATE", TRUSTED, "PKCS7");
    private static final String KEY = "PRIVATE KEY";

    private final Path file;
    private final byte[] bytes;
    private final List<Block> blocks = new ArrayList<>();

    private record Block(String label, String body, int number) {}

    private PemFile(Path file, byte[] bytes) throws IOException {
        this.file = file;
        this.bytes = bytes;
        // PEM is ASCII, which UTF-16 of either byte order only pads with zeros.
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
     * Reads the disk.
     *
     * @throws IOException if it cannot be read, is over 8 MiB or is cut off
     */
    public static PemFile read(Path file) throws IOException {
        try {
            return new PemFile(file, TextFile.bytes(file, LARGEST_BYTES));
        } catch (UnreadableText unreadable) {
            throw new ProblemException(unreadable.problem(Problem.of("text.named", file)), unreadable);
        }
    }

    /**
     * Its certificates in the file's order, each once; at least one.
     *
     * @throws IOException if there is none, or one is damaged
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

    /** Empty if the bytes are no certificates. */
    private static List<X509Certificate> parse(byte[] der) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(der)).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException none) {
            return List.of();
        }
    }

    /** The same where OpenSSL's notes on trust follow the certificate. */
    private static List<X509Certificate> parseFirst(byte[] der) {
        try {
            return List.of((X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
        } catch (CertificateException none) {
            return List.of();
        }
    }

    /** Whether it has a private key in any form, usable or not. */
    public boolean hasPrivateKey() {
        return blocks.stream().anyMatch(block -> block.label().endsWith(KEY));
    }

    /**
     * Its first private key in PKCS #8 without a password; empty if it has none such.
     *
     * @throws IOException if that is damaged
     */
    public Optional<PKCS8EncodedKeySpec> privateKey() throws IOException {
        for (Block block : blocks) {
            if (block.label().equals(KEY)) {
                return Optional.of(new PKCS8EncodedKeySpec(decode(block)));
            }
        }
        return Optional.empty();
    }

    private byte[] decode(Block block) throws IOException {
        if (BEGIN.matcher(block.body()).find()) {
            throw damaged(block);
        }
        try {
            // Copied out of JSON, line ends are a backslash and a letter.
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
