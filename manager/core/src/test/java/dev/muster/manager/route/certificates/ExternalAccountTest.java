package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Pebble and lego, with an authority that serves only its customers. */
@Tag("kernel")
class ExternalAccountTest {
    private static final String KEY = Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString("k?>".repeat(22).getBytes(UTF_8));
    private static final String WILDCARD = "*.example.com";

    @Test
    void bindsTheAccountOnceAndThenOrdersWithLegoToo(@TempDir Path directory) throws IOException {
        try (var pebble = new Pebble(directory);
                var cluster = new CertificateCluster(pebble.settings())) {
            pebble.start(", \"externalAccountBindingRequired\": true, \"externalAccountMACKeys\": {\"id-1\": \"" + KEY
                    + "\"}");
            var records = pebble.serve("dns", exchange -> {
                pebble.addTextRecord(
                        new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace("\"fqdn\"", "\"host\""));
                Pebble.answer(exchange, 200, "{}");
            });
            cluster.secret(
                    "dns",
                    "HTTPREQ_ENDPOINT=" + records
                            + "\nHTTPREQ_POLLING_INTERVAL=0\nLEGO_DNS_DISABLE_CP=true\nLEGO_DNS_RESOLVERS="
                            + pebble.nameServer());
            cluster.settings(acme -> acme.setDnsProvider("httpreq").setDnsSecret("dns"));
            cluster.routes(WILDCARD);
            cluster.settle();
            assertThat(cluster.acme(WILDCARD).getProblem()).contains("--acme-eab-secret");

            cluster.secret("eab", "id-1:" + KEY + "\r\n");
            cluster.settings(acme -> acme.setEabSecret("eab"));
            cluster.settle();
            assertThat(cluster.acme(WILDCARD).getProblem()).isEmpty();

            // As with a key that the authority accepts only once.
            cluster.secret("eab", "used-up:" + KEY);
            cluster.routes("*.example.org");
            cluster.settle();
            assertThat(cluster.acme("*.example.org").getChainPem()).isNotEmpty();
        }
    }
}
