package dev.muster.manager.route.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DnsVariablesTest {
    private static final String HELP = "  - \"AWS_REGION\": The region";

    @ParameterizedTest
    @ValueSource(strings = {"LD_PRELOAD=x", "PATH=x", "HTTPS_PROXY=x", "LEGO_CA_CERTIFICATES=x"})
    void passesOnNoOtherKeysAndRefusesASecretWithOnlySuch(String line) {
        var variables = new DnsVariables("AWS_REGION=x\n" + line, "route53", HELP);

        assertThat(variables.environment()).containsOnlyKeys("AWS_REGION");
        assertThat(variables.hint()).startsWith("; line 2 ");
        assertThatThrownBy(() -> new DnsVariables(line, "route53", HELP)).hasMessageStartingWith("line 1 ");
    }

    @Test
    void oneSecretSuitsVersionsThatListOtherKeys() {
        var secret = "RFC2136_NAMESERVER=a\nDNSUPDATE_NAMESERVER=a";

        assertThat(new DnsVariables(secret, "rfc2136", "- \"RFC2136_TTL\"").environment())
                .containsOnlyKeys("RFC2136_NAMESERVER");
        assertThat(new DnsVariables(secret, "rfc2136", "- \"DNSUPDATE_TTL\"").environment())
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"AWS_CONFIG_FILE=x", "AWS_A=\0", "token"})
    void refusesOtherLinesWithoutQuotingThem(String line) {
        assertThatThrownBy(() -> new DnsVariables("AWS_REGION=x\n" + line, "route53", HELP))
                .hasMessageStartingWith("line 2 ")
                .hasMessageNotContaining(line);
    }

    @Test
    void readsAndHidesValues() {
        var variables = new DnsVariables("# keys\r\n\nexport AWS_KEY='a/b=c'\nAWS_LIST=one:token", "route53", HELP);
        assertThat(variables.environment()).isEqualTo(Map.of("AWS_KEY", "a/b=c", "AWS_LIST", "one:token"));
        assertThat(variables.hiddenIn("a/b=c ?k=a%2Fb%3Dc token")).isEqualTo("(hidden) ?k=(hidden) (hidden)");
    }
}
