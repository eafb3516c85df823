package dev.muster.worker.image.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.worker.image.ImageFailure;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyVariablesTest {

    private static String way(Map<String, String> environment, String uri) {
        return ProxyVariables.of(environment)
                .flatMap(each -> each.to(URI.create(uri)))
                .map(each -> each.host() + ":" + each.port())
                .orElse("direct");
    }

    @Test
    void eachSchemeHasItsVariableInEitherCase() {
        Map<String, String> environment = Map.of("HTTPS_PROXY", "http://proxy:3128", "http_proxy", "plain:8080");
        assertThat(way(environment, "https://registry.example.com/v2/")).isEqualTo("proxy:3128");
        assertThat(way(environment, "http://registry.example.com/v2/")).isEqualTo("plain:8080");
        assertThat(way(Map.of("HTTP_PROXY", "http://proxy"), "http://r.example.com"))
                .isEqualTo("proxy:80");
        assertThat(way(Map.of("HTTP_PROXY", "http://proxy"), "https://r.example.com"))
                .isEqualTo("direct");
        assertThat(way(Map.of("HTTPS_PROXY", "http://upper", "https_proxy", "http://lower"), "https://r.example.com"))
                .isEqualTo("upper:80");
        assertThat(way(Map.of("HTTPS_PROXY", ""), "https://r.example.com")).isEqualTo("direct");
    }

    /** As golang.org/x/net/http/httpproxy decides. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        example.com                | https://example.com                | direct
        example.com                | https://registry.EXAMPLE.com       | direct
        example.com                | https://notexample.com             | proxy
        .example.com               | https://registry.example.com       | direct
        .example.com               | https://example.com                | proxy
        *.example.com              | https://registry.example.com       | direct
        *.example.com              | https://example.com                | proxy
        example.com:5000           | https://example.com:5000           | direct
        example.com:5000           | https://example.com                | proxy
        example.com:443            | https://example.com                | direct
        a.com , example.com        | https://example.com                | direct
        *                          | https://example.com                | direct
        10.0.0.0/8                 | https://10.1.2.3:5000              | direct
        10.0.0.0/8                 | https://11.1.2.3                   | proxy
        192.168.1.0/25             | https://192.168.1.128              | proxy
        192.168.1.7                | https://192.168.1.7:5000           | direct
        192.168.1.7:5001           | https://192.168.1.7:5000           | proxy
        2001:db8::/32              | https://[2001:db8::7]:5000         | direct
        [2001:db8::7]:5000         | https://[2001:db8::7]:5000         | direct
        2001:db8::7                | https://[2001:db8::7]              | direct
        :5000, 10.0.0.0/99, /8, ., | https://example.com:5000           | proxy
        nothing                    | https://localhost:5000             | direct
        nothing                    | https://127.0.0.1:5000             | direct
        nothing                    | https://[::1]:5000                 | direct
        """)
    void someHostsAreNotBehindTheProxy(String without, String uri, String expected) {
        for (String name : new String[] {"NO_PROXY", "no_proxy"}) {
            String way = way(Map.of("HTTPS_PROXY", "http://proxy:1", name, without), uri);
            assertThat(way)
                    .as(name + "=" + without + " " + uri)
                    .isEqualTo(expected.equals("proxy") ? "proxy:1" : expected);
        }
    }

    @Test
    void aProxyThatCannotBeUsedIsSaidWhenItWouldBe() {
        for (String value :
                new String[] {"socks5://proxy:1080", "https://proxy", "http://", "http://user:s3cret@a b"}) {
            Map<String, String> environment = Map.of("https_proxy", value, "NO_PROXY", "near.example.com");
            assertThat(way(environment, "https://near.example.com")).isEqualTo("direct");
            assertThatThrownBy(() -> way(environment, "https://far.example.com"))
                    .isInstanceOf(ImageFailure.class)
                    .hasMessageContaining("https_proxy")
                    .hasMessageContaining("http://HOST:PORT")
                    .hasMessageNotContaining("s3cret");
        }
    }
}
