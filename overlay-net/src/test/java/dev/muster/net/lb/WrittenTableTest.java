package dev.muster.net.lb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.net.link.InLab;
import dev.muster.net.link.Lab;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@InLab
final class WrittenTableTest {
    private static WrittenTable.Fingerprint fingerprint(String size, String elements) {
        return WrittenTable.Fingerprint.of("""
            table ip muster {
            	set repeated {
            		type ipv4_addr . inet_service . inet_service
            		size 65535%s
            		flags dynamic,timeout
            		timeout 3s%s
            	}
            }
            """.formatted(size, elements));
    }

    /** A table with a set of these addresses. */
    private static final class Addresses implements WrittenTable.Text<String> {
        @Override
        public String whole(String state) {
            return "table ip ours\ndelete table ip ours\ntable ip ours {\n  set known {\n    type ipv4_addr\n"
                    + "    elements = { " + state + " }\n  }\n}\n";
        }

        @Override
        public Optional<String> changes(String before, String after) {
            return Optional.of(
                    before.equals(after)
                            ? ""
                            : "flush set ip ours known\nadd element ip ours known { " + after + " }\n");
        }
    }

    /** Otherwise a busy host would warn of changes that nobody made. */
    @Test
    void reportsChangesOfOurTableOnly() {
        try (var lab = Lab.open();
                var others = lab.outside().call(Nftables::open);
                var table = new WrittenTable<>(lab.outside(), "ip ours", new Addresses())) {
            table.apply("10.0.0.1");
            table.apply("10.0.0.2");
            others.run("add table ip theirs");
            assertThat(table.check()).isFalse();
            others.run("add table ip theirs2");
            assertThat(table.check()).isFalse();

            others.run("flush set ip ours known");
            assertThat(table.check()).isTrue();
            table.apply("10.0.0.3");
            others.run("delete table ip ours");
            assertThat(table.check()).isTrue();
            assertThat(others.run("list table ip ours")).contains("10.0.0.3");
        }
    }

    @Test
    void theKernelsDynamicEntriesAreNoForeignChange() {
        var empty = fingerprint("", "");
        assertThat(fingerprint("", "\n\t\telements = { 10.0.1.20 . 80 . 4242 expires 2s816ms }"))
                .isEqualTo(empty);
        assertThat(fingerprint("\t# count 1", "\n\t\telements = { 10.0.1.20 . 80 . 4242 expires 2s816ms }"))
                .isEqualTo(empty);
        assertThat(fingerprint("", "\n\t\telements = { 10.0.1.20 . 80 . 4242 }"))
                .isNotEqualTo(empty);
    }
}
