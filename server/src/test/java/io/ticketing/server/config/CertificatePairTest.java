package io.ticketing.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.server.tls.Pki;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECPoint;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the various ways in which users assemble and save certificate files. */
class CertificatePairTest {
    @TempDir
    private Path directory;

    private Pki pki;
    private X509Bundle own;
    private Map<Character, String> parts;

    @BeforeEach
    void makeAChainOfThree() throws Exception {
        pki = new Pki(directory);
        X509Bundle intermediate = pki.issue(Pki.forHost("intermediate").setIsCertificateAuthority(true));
        own = Pki.ofLoopback().buildIssuedBy(intermediate);
        parts = Map.of(
                'k',
                own.getPrivateKeyPEM(),
                's',
                own.getCertificatePEM(),
                'i',
                intermediate.getCertificatePEM(),
                'r',
                Files.readString(pki.caFile()));
    }

    /**
     * Builds the text of a PEM file.
     *
     * @param order the initial letters of the parts to include: key, server certificate, intermediate and root
     */
    private String text(String order) {
        return order.chars()
                .mapToObj(part -> parts.get((char) part))
                .collect(Collectors.joining())
                .replace("\r", "");
    }

    private CertificatePair read(String text, Charset charset) throws IOException {
        Path file = Files.writeString(directory.resolve("all.pem"), text, charset);
        return CertificatePair.read(new TlsFiles(file, file));
    }

    private void assertIsWhole(CertificatePair pair) {
        assertThat(pair.chain())
                .map(CertificatePair::nameOf)
                .containsExactly("CN=loopback", "CN=intermediate", "CN=Test authority");
        assertThat(pair.key()).isEqualTo(own.getKeyPair().getPrivate());
    }

    private void assertIsRefused(String text, String words) {
        assertThatThrownBy(() -> read(text, UTF_8))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("all.pem", words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sirk", "ksir", "risk", "srki", "iksr", "ssirik"})
    void keyAndChainAreReadFromOneFileInAnyOrder(String order) throws Exception {
        assertIsWhole(read(text(order), UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", "\r", "", " ", "\n\n", " \n    ", "\\n", "\n> "})
    void lineEndsAndIndentationDoNotMatter(String lineEnd) throws Exception {
        assertIsWhole(read(text("sirk").replace("\n", lineEnd), UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkAndNotesDoNotMatter(String charset) throws Exception {
        assertIsWhole(read(
                "\uFEFF" + text("si") + "Bag Attributes: Büro\n" + text("rk") + "# end", Charset.forName(charset)));
    }

    @Test
    void whatPowerShellAppendsInUtf16IsReadToo() throws Exception {
        TlsFiles files = pki.write("appended", own);
        Files.writeString(files.certificate(), text("s"));
        Files.writeString(files.certificate(), text("i"), StandardCharsets.UTF_16LE, StandardOpenOption.APPEND);

        assertThat(CertificatePair.read(files).chain()).hasSize(2);
    }

    @Test
    void aCertificateInBinaryFormIsRead() throws Exception {
        TlsFiles files = pki.write("binary", own);
        Files.write(files.certificate(), own.getCertificate().getEncoded());
        assertThat(CertificatePair.read(files).chain()).containsExactly(own.getCertificate());
    }

    @Test
    void notesOnTrustBehindACertificateAreSkipped() throws Exception {
        ByteArrayOutputStream der = new ByteArrayOutputStream();
        der.write(own.getCertificate().getEncoded());
        der.write(HexFormat.of().parseHex("300c300a06082b06010505070301"));
        String block = "-----BEGIN TRUSTED CERTIFICATE-----"
                + Base64.getEncoder().encodeToString(der.toByteArray()) + "-----END TRUSTED CERTIFICATE-----";
        assertIsWhole(read(block + text("irk"), UTF_8));
    }

    @Test
    void anRsaKeyInPkcs1FormatIsRead() throws Exception {
        X509Bundle rsa = pki.issue(Pki.ofLoopback().rsa2048());
        byte[] pkcs8 = rsa.getKeyPair().getPrivate().getEncoded();
        int envelopeBytes = 26;
        String key = keyBlock(
                "RSA", Base64.getEncoder().encodeToString(Arrays.copyOfRange(pkcs8, envelopeBytes, pkcs8.length)));

        assertThat(read(rsa.getCertificatePEM() + key, UTF_8).key().getEncoded())
                .isEqualTo(pkcs8);
        // A file may still contain an old key beside the one in PKCS #8 format.
        assertIsWhole(read(key + text("sirk"), UTF_8));
    }

    /** The templates are OpenSSL's layout, with places for the secret number and the public point. */
    @ParameterizedTest
    @CsvSource({
        "ecp256, 30770201010420%064xa00a06082a8648ce3d030107a14403420004%064x%064x",
        "ecp384, 3081a40201010430%096xa00706052b81040022a16403620004%096x%096x"
    })
    void anEllipticCurveKeyInSec1FormatIsRead(CertificateBuilder.Algorithm curve, String template) throws Exception {
        X509Bundle bundle = pki.issue(Pki.ofLoopback().algorithm(curve));
        BigInteger secret = ((ECPrivateKey) bundle.getKeyPair().getPrivate()).getS();
        ECPoint point = ((ECPublicKey) bundle.getKeyPair().getPublic()).getW();
        String key = sec1Block(template.formatted(secret, point.getAffineX(), point.getAffineY()));

        CertificatePair pair = read(bundle.getCertificatePEM() + key, UTF_8);

        assertThat(((ECPrivateKey) pair.key()).getS()).isEqualTo(secret);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "3077020101", "3003020101", "3084ffffffff", "30847fffffff"})
    void aDamagedSec1KeyIsNamed(String hex) {
        assertIsRefused(text("s") + sec1Block(hex), "is damaged in block 2");
    }

    private static String sec1Block(String hex) {
        return keyBlock("EC", Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex)));
    }

    private static String keyBlock(String kind, String body) {
        return "-----BEGIN " + kind + " PRIVATE KEY-----\n" + body + "\n-----END " + kind + " PRIVATE KEY-----\n";
    }

    @Test
    void aGapInTheChainIsNamed() {
        assertIsRefused(text("srk"), "is not part of the chain: CN=loopback was issued by CN=intermediate");
    }

    @Test
    void aHalfCopiedFileIsNotTakenForAShorterChain() {
        String half = text("ks") + text("i").substring(0, 200);
        assertIsRefused(half, "is truncated");
        assertIsRefused(half + text("r"), "is damaged in block 3");
        assertIsRefused(half + "-----END CERTIFICATE-----", "is damaged in block 3");
    }

    @Test
    void wrongFileContentsAreNamedInTheError() {
        assertIsRefused(text("sk").replace("CERTIFICATE", "CERTIFICATE REQUEST"), "but a BEGIN CERTIFICATE REQUEST");
        assertIsRefused(text("sk").replace("PRIVATE", "ENCRYPTED PRIVATE"), "has a password");
        assertIsRefused(text("sk").replace("PRIVATE", "DSA PRIVATE"), "openssl pkcs8");
        assertIsRefused(
                text("s") + keyBlock("RSA", "Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA"),
                "has a password");
    }

    @Test
    void certificatesThatRustClientsRejectCauseAWarning() throws Exception {
        assertThat(incompatibilityOf(Pki.ofLoopback())).isEmpty();
        assertThat(incompatibilityOf(Pki.ofLoopback().setIsCertificateAuthority(true)))
                .contains("CA:TRUE");
        assertThat(incompatibilityOf(new CertificateBuilder().subject("CN=localhost")))
                .contains("subjectAltName");
    }

    private String incompatibilityOf(CertificateBuilder certificate) throws Exception {
        return CertificatePair.read(pki.write("other", pki.issue(certificate)))
                .incompatibility()
                .orElse("");
    }
}
