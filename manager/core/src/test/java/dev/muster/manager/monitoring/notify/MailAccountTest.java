package dev.muster.manager.monitoring.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.text.SyntaxFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MailAccountTest {
    @Test
    void readsAUrlAsPeopleWriteIt() {
        var account = MailAccount.parse(
                "smtps://ann@a.example:p@s+s%2F@mail.example/?from=m@a.example&to=ops+m@a.example,b@a.example&to=c@a.example\r\n");
        var to = List.of("ops+m@a.example", "b@a.example", "c@a.example");
        assertThat(account)
                .isEqualTo(new MailAccount(false, "mail.example", "ann@a.example", "p@s+s/", "m@a.example", to, ""));
        assertThat(account.port()).isEqualTo(465);
        var relay = MailAccount.parse("smtp://[2001:db8::1]?from=a@b&to=c@d");
        assertThat(List.of(relay.startTls(), relay.host(), relay.port())).containsExactly(true, "2001:db8::1", 587);
    }

    @Test
    void readsWhatItWrites() {
        var account =
                new MailAccount(true, "m.example:25", "a:b", "é %41+/?#&@:", "a&b@c", List.of("d=e@f", "g@h"), "");
        assertThat(MailAccount.parse(account.secretText())).isEqualTo(account);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "smtps://u:t0ken@m.example",
                "smtps://u:t0ken/@m.example?from=a@b&to=c@d",
                "smtps://u:t0ken%@m.example?from=a@b&to=c@d",
                "smtps://u:t0ken%0A@m.example?from=a@b&to=c@d",
                "smtps://t0ken@m.example?from=a@b&to=c@d",
                "smtps://:t0ken@m.example?from=a@b&to=c@d",
                "smtps://u:t0ken@m.example:65536?from=a@b&to=c@d",
                "smtps://u:t0ken@m.example?from=a@b",
                "smtps://u:t0ken@m.example?to=c@d",
                "smtps://u:t0ken@m.example?from=a@b&from=e@f&to=c@d",
                "smtps://u:t0ken@m.example?from=a@b&to=c@d%0D%0ABcc:e@f",
                "smtps://u:t0ken@m.example?from=a@b&to=c..d@e",
                "smtp://u:t0ken@m.example?from=a@b&to=c@d&tls=off",
                "smtps://u:t0ken@m.example?from=a@b&to=c@d\nt0ken"
            })
    void refusesMistakesWithoutQuotingThem(String text) {
        assertThatThrownBy(() -> MailAccount.parse(text))
                .isInstanceOf(SyntaxFailure.class)
                .hasMessageNotContaining("t0ken");
    }
}
