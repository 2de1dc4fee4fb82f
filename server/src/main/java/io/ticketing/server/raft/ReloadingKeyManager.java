package io.ticketing.server.raft;

import io.ticketing.server.config.CertificatePair;
import io.ticketing.server.config.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supplies the certificate that this node presents to its peers. It checks the files at each handshake, so a renewal
 * needs no restart. If the renewed files are unusable, it logs one warning and keeps the old certificate. This class is
 * thread-safe.
 */
final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingKeyManager.class);

    private final TlsFiles files;
    private List<?> seen;
    private AliasedPair now;
    private AliasedPair before;

    /**
     * A certificate with its alias. A handshake fetches the chain and the key separately by alias, and must get a
     * matching pair even during a reload.
     */
    private record AliasedPair(String alias, CertificatePair pair) {}

    /**
     * Loads the certificate.
     *
     * @throws IOException with a message for the user if the certificate is unusable
     */
    ReloadingKeyManager(TlsFiles files) throws IOException {
        this.files = files;
        this.seen = files.changeTimes();
        this.now = new AliasedPair("0", CertificatePair.read(files));
        this.before = now;
    }

    private synchronized @Nullable String aliasFor(Stream<String> kinds) {
        reloadIfChanged();
        return kinds.anyMatch(now.pair().key().getAlgorithm()::equals) ? now.alias() : null;
    }

    private void reloadIfChanged() {
        List<?> times = files.changeTimes();
        if (times.equals(seen)) {
            return;
        }
        seen = times;
        try {
            AliasedPair renewed = new AliasedPair(now.alias() + "+", CertificatePair.read(files));
            before = now;
            now = renewed;
        } catch (IOException unusable) {
            LOG.warn("keeping the previous certificate for the raft port: {}", unusable.getMessage());
        }
    }

    private synchronized @Nullable CertificatePair pairOf(String alias) {
        return Stream.of(now, before)
                .filter(pair -> pair.alias().equals(alias))
                .findFirst()
                .map(AliasedPair::pair)
                .orElse(null);
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        CertificatePair pair = pairOf(alias);
        return pair == null ? null : pair.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        CertificatePair pair = pairOf(alias);
        return pair == null ? null : pair.key();
    }

    @Override
    public @Nullable String chooseClientAlias(String[] kinds, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(Stream.of(kinds));
    }

    @Override
    public @Nullable String chooseServerAlias(String kind, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(Stream.of(kind));
    }

    @Override
    public String @Nullable [] getClientAliases(String kind, Principal @Nullable [] issuers) {
        return aliases(kind);
    }

    @Override
    public String @Nullable [] getServerAliases(String kind, Principal @Nullable [] issuers) {
        return aliases(kind);
    }

    private String @Nullable [] aliases(String kind) {
        String alias = aliasFor(Stream.of(kind));
        return alias == null ? null : new String[] {alias};
    }
}
