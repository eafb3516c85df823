package dev.muster.api.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.NetworkSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LocalNetworkCheckTest {
    private static final String BRIDGE = "annotations {name: 'app'} driver {name: 'bridge'} ";

    private static NetworkSpec spec(String text) throws TextFormat.ParseException {
        var spec = NetworkSpec.newBuilder();
        TextFormat.merge(BRIDGE + text, spec);
        return spec.build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        annotations {name: 'a/b'} | invalid network name
        annotations {name: 'host'} | already exists
        ingress: true | must have swarm scope
        driver {name: 'ipvlan'} | valid drivers are overlay, bridge and macvlan
        driver {name: 'macvlan'} | --opt parent=eth0
        driver {name: 'macvlan' options {key: 'parent' value: 'eth0'}} | --subnet
        driver {options {key: 'com.docker.network.bridge.name' value: 'a" drop'}} | the name of an interface
        driver {options {key: 'com.docker.network.bridge.enable_icc' value: 'no'}} | true or false
        driver {options {key: 'com.docker.network.bridge.host_binding_ipv4' value: '1'}} | an IPv4 address
        driver {options {key: 'com.docker.network.bridge.gateway_mode_ipv4' value: 'routed'}} | not supported
        config_from: 'wire' ipv6: true | do not specify them
        ipam {configs {subnet: '10.0.0.0/31'}} | from /8 to /30
        ipam {configs {subnet: '127.0.0.0/24'}} | is reserved
        ipam {configs {subnet: '10.0.0.0/24' gateway: '10.0.0.255'}} | cannot be its gateway
        ipam {configs {subnet: 'fd00::/64'}} | needs --ipv6
        ipv6: true ipam {configs {subnet: 'fd00::/64' gateway: 'fd01::1'}} | does not contain fd01::1
        """)
    void aSpecThatCannotWorkIsRefusedWithItsCause(String text, String cause) throws TextFormat.ParseException {
        var spec = spec(text);
        assertThatThrownBy(() -> LocalNetworkCheck.check(spec)).hasMessageContaining(cause);
    }

    @Test
    void anOptionWithoutEffectIsStoredWithAWarning() throws TextFormat.ParseException {
        var spec = spec(
                "driver {options {key: 'parent' value: 'eth0'} options {key: 'com.docker.network.driver.mtu' value: '1400'}}");
        LocalNetworkCheck.check(spec);
        assertThat(LocalNetworkCheck.warnings(spec))
                .containsExactly("network app: the option \"parent\" is stored, but has no effect");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        ipv4_address: '10.0.0.1/24' | --ip
        ipv6_address: '10.0.0.1' | --ip6
        mac_address: '03:00:00:00:00:01' | --mac-address
        links: 'a b' | --link
        link_local_addresses: '10.0.0.1' | --link-local-ip
        """)
    void aWrongSettingOfAContainerIsNamedByItsFlag(String text, String flag) throws TextFormat.ParseException {
        assertThat(AttachmentCheck.problem(TextFormat.parse(text, NetworkAttachmentConfig.class))
                        .orElseThrow())
                .contains("invalid " + flag + " ");
    }
}
