package dev.muster.worker.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class IdRangeTest {
    private static final List<String> USERS = List.of("other:100000:65536", "remap:5:2", "remap:231072:65536\r");
    private static final List<String> GROUPS = List.of("remap:300000:65536", "staff:400000:1000");

    @Test
    void aUserAndAGroupHaveTheirLargestRanges() {
        assertThat(IdRange.named("remap", USERS, GROUPS)).isEqualTo(new IdRange(231_072, 300_000, 65_536));
        assertThat(IdRange.named("remap:staff", USERS, GROUPS)).isEqualTo(new IdRange(231_072, 400_000, 1000));
    }

    @Test
    void aRangeThatIsMissingOrHasTheHostsRootIsRefused() {
        assertThatThrownBy(() -> IdRange.named("other", USERS, GROUPS))
                .hasMessageContaining("/etc/subgid has no range for other");
        assertThatThrownBy(() -> IdRange.named("remap", List.of("remap:0:65536"), GROUPS))
                .hasMessageContaining("/etc/subuid has no range");
    }
}
