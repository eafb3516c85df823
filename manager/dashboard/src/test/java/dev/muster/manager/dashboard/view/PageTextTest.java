package dev.muster.manager.dashboard.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.manager.text.Age;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        move them with 'muster swarm update --route-ports HTTP,HTTPS' | move them in the cluster's settings | /settings#routes
        No target. To set one, run: muster backup target ADDRESS.    | No target.                          | /settings#backups
        no target: set one with 'muster backup target ADDRESS'       | no target                           | /settings#backups
        Or stop following: muster stack unfollow my.shop.            | Or stop following.                  | /stacks/my.shop#unfollow
        no task runs until `muster service start web`                | no task runs until it is started    | /services/web#start
        use it: muster volume adopt my.db n.test; or not: muster volume forget my.db@n1. | use it; or not. | /volumes/my.db
        use the copy: muster volume promote --force db; or wait      | use the copy; or wait               | /volumes/db
        give up its copy: muster node rm elm                         | give up its copy by removing the node | /nodes/elm
        it is drained; to start without the data: muster volume forget db@n1 logs@n1 | it is drained       | /volumes/db
        To get the backup: muster volume restore --at 12:00 db       | To get the backup, restore it       | /volumes/db
        `muster registry login r.test:5000` stores them in the cluster | the cluster can store them | /registries?registry=r.test:5000
        Secrets not found: a, b                                      | Secrets not found: a, b             | /secrets
        """)
    void aLinkTakesThePlaceOfACommand(String written, String shown, String address) {
        var text = PageText.linked(written);

        assertThat(text.text()).isEqualTo(shown);
        assertThat(text.links()).extracting(PageText.Link::address).containsExactly(address);
    }

    @Test
    void timesAreMarkedForTheBrowser() {
        assertThat(PageText.of("down at 10:02 UTC, copy of 2026-01-01T00:00:01Z, due since 2026-01-02 03:30 UTC."))
                .isEqualTo("down at 10:02%1$s, copy of 2026-01-01 00:00:01%1$s, due since 2026-01-02 03:30%1$s."
                        .formatted(Age.UTC));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "To lock the managers, run `muster swarm update --autolock`",
                "To leave that behind: muster volume move --force db node2",
                "$1 \\ <b>"
            })
    void aCommandWithoutAPageStays(String text) {
        assertThat(PageText.linked(text)).isEqualTo(new PageText(text, List.of()));
    }
}
