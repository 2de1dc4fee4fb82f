package io.ticketing.server.tls;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A test certificate authority that issues certificates and writes them to a directory. */
public final class Pki {
    private static final AtomicLong RENEWALS = new AtomicLong();

    private final Path directory;
    private final X509Bundle authority;

    /** Creates an authority and writes its certificate to {@link #caFile}. */
    public Pki(Path directory) throws Exception {
        this.directory = directory;
        this.authority = valid(new CertificateBuilder().ecp256().subject("CN=Test authority"))
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Files.writeString(caFile(), authority.getCertificatePEM());
    }

    private static CertificateBuilder valid(CertificateBuilder builder) {
        return builder.notBefore(daysFromNow(-1)).notAfter(daysFromNow(30));
    }

    public static Instant daysFromNow(int days) {
        return Instant.now().plus(days, ChronoUnit.DAYS);
    }

    /** Returns the file with the authority's certificate. */
    public Path caFile() {
        return directory.resolve("ca.pem");
    }

    /** Returns a builder for a currently valid certificate for 127.0.0.1. */
    public static CertificateBuilder ofLoopback() {
        return valid(new CertificateBuilder().ecp256().subject("CN=loopback").addSanIpAddress("127.0.0.1"));
    }

    /** Returns a builder for a currently valid certificate for this host name. */
    public static CertificateBuilder forHost(String name) {
        return valid(new CertificateBuilder().ecp256().subject("CN=" + name).addSanDnsName(name));
    }

    /** Builds a certificate that this authority signs. */
    public X509Bundle issue(CertificateBuilder builder) throws Exception {
        return builder.buildIssuedBy(authority);
    }

    /**
     * Writes the certificate and the key under this name. Writing again simulates a renewal, with a new modification
     * time.
     */
    public TlsFiles write(String name, X509Bundle bundle) throws IOException {
        TlsFiles files = new TlsFiles(directory.resolve(name + ".pem"), directory.resolve(name + ".key"));
        Files.writeString(files.certificate(), bundle.getCertificatePathPEM());
        Files.writeString(files.key(), bundle.getPrivateKeyPEM());
        FileTime time = FileTime.from(Instant.now().plusSeconds(RENEWALS.incrementAndGet()));
        Files.setLastModifiedTime(files.certificate(), time);
        Files.setLastModifiedTime(files.key(), time);
        return files;
    }
}
