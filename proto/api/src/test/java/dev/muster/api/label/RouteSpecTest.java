package dev.muster.api.label;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Durations;
import dev.muster.api.Route;
import dev.muster.api.network.RouteSyntax;
import dev.muster.api.text.SyntaxFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteSpecTest {
    private static final String FULL = "shop.example.com/api/v1,port=8080,protocol=h2c,strip=true,tls=secret:pem,"
            + "weight=0,sticky=true,allow=10.1.0.0/16,allow=2001:DB8::1,users=staff,timeout=2m";

    private static Route.Builder plain(String host) {
        return Route.newBuilder().setHost(host).setPort(80).setTimeout(Durations.of(Duration.ofSeconds(60)));
    }

    @Test
    void readsEveryOption() {
        assertThat(RouteSpec.parse(FULL))
                .isEqualTo(plain("shop.example.com")
                        .setPath("/api/v1")
                        .setPort(8080)
                        .setH2C(true)
                        .setStrip(true)
                        .setTls(Route.Tls.SECRET)
                        .setTlsSecret("pem")
                        .setWeight(0)
                        .setSticky(true)
                        .addAllow("10.1.0.0/16")
                        .addAllow("2001:db8::1/128")
                        .setUsersSecret("staff")
                        .setTimeout(Durations.of(Duration.ofMinutes(2)))
                        .build());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"xn--bcher-kva.example", "Bücher.Example.", " bücher.example/\r\n", "bücher.example, TLS = Auto"
            })
    void spellingsOfOneNameGiveOneRoute(String text) {
        assertThat(RouteSpec.parse(text))
                .isEqualTo(plain("xn--bcher-kva.example").build());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                               | invalid host
            https://a.example                | without scheme or port
            a.example:443                    | without scheme or port
            10.0.0.1                         | invalid host
            *.example.*                      | invalid host
            *.com                            | invalid host
            straße.example                   | xn--
            a.example,b.example              | another host needs its own label
            a.example/x/../y                 | invalid path
            a.example/x/*                    | invalid path
            a.example,prot=80                | did you mean "port"?
            a.example,port=0                 | from 1 to 65535
            a.example,port=1,port=2          | given twice
            a.example,strip=true             | needs a path
            a.example,tls=true               | auto, off, internal or secret:NAME
            a.example,allow=office           | invalid subnet
            a.example,timeout=60             | from 1s to 24h
            a.example,redirect=A.example     | to itself
            a.example,redirect=b.test,port=1 | remove the option port
            """)
    void aRefusalSaysWhatToWrite(String text, String words) {
        assertThatThrownBy(() -> RouteSpec.parse(text))
                .isInstanceOf(SyntaxFailure.class)
                .hasMessageContaining(words);
    }

    @Test
    void aVeryLongInternationalNameIsRefused() {
        assertThatThrownBy(() -> RouteSpec.parse("ü".repeat(2000))).isInstanceOf(SyntaxFailure.class);
    }

    @Test
    void noAcceptedRouteHasACharacterThatAConfigurationCouldMisread() {
        var random = new Random(31);
        var odd = " \t\r\n\0\"'\\#$%{}[]()&;,=/.*-_a9é＃／。\u2028";
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder(i % 2 == 0 ? FULL : "*.example.com/old,redirect=example.org:8443");
            for (int edits = random.nextInt(1, 3); edits > 0; edits--) {
                text.insert(random.nextInt(text.length() + 1), odd.charAt(random.nextInt(odd.length())));
            }
            for (var route :
                    RouteLabels.of(Map.of("muster.route", text.toString())).routes()) {
                accepted++;
                assertThat(route.getHost()
                                + route.getPath()
                                + route.getRedirect()
                                + String.join("", route.getAllowList()))
                        .as("%s", text)
                        .matches("[*]?[A-Za-z0-9._~:/-]+");
                assertThat(route.getAllowList()).allMatch(RouteSyntax::isSubnet);
            }
        }
        assertThat(accepted).isBetween(500, 10_000);
    }

    @ParameterizedTest
    @CsvSource({"http, false, false", "HTTPS, false, true", "h2c, true, false", "h2, true, true"})
    void theProtocolIsAVersionWithOrWithoutTls(String protocol, boolean http2, boolean tls) {
        assertThat(RouteSpec.parse("a.test,protocol=" + protocol))
                .extracting(Route::getH2C, Route::getTaskTls)
                .containsExactly(http2, tls);
    }
}
