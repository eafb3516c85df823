package dev.muster.net.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.net.lb.Nftables;
import dev.muster.net.lb.NftablesException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A process with more than 1024 open files. If libnftables gets a high number, it aborts the JVM of these tests. */
@Tag("kernel")
@Isolated
final class LowDescriptorsKernelTest {
    private final List<Integer> files = new ArrayList<>();
    private Lab lab;

    @BeforeEach
    void manyOpenFiles() {
        lab = Lab.open();
        LowDescriptors.refill();
        for (int i = 0; i < 1100; i++) {
            files.add(Libc.open("/dev/null"));
        }
    }

    @AfterEach
    void closeThem() {
        files.forEach(Libc::close);
        if (lab != null) {
            lab.close();
        }
    }

    private void writesATable(String name) {
        Nftables.runIn(lab.outside(), "add table ip " + name);
        assertThat(Nftables.runIn(lab.outside(), "list tables")).contains(name);
    }

    @Test
    void rulesAreWrittenWhenAnotherThreadTakesTheFreedNumber() {
        var first = new AtomicBoolean(true);
        var opened = lab.outside()
                .call(() -> LowDescriptors.withNetfilterSocket(
                        () -> {
                            if (first.getAndSet(false)) {
                                files.add(Libc.open("/dev/null"));
                            }
                            return Libc.socket(16, 3, 12);
                        },
                        Libc::close));
        files.add(opened.orElseThrow());

        assertThat(opened.orElseThrow()).isLessThan(1024);
        writesATable("busy");
    }

    @Test
    void anEmptyReserveIsAnErrorAndFillsAgain() {
        var contexts = new ArrayList<Nftables>();
        try {
            assertThatThrownBy(() -> lab.outside().run(() -> {
                        for (int i = 0; i < 1024; i++) {
                            contexts.add(Nftables.open());
                        }
                    }))
                    .isInstanceOf(NftablesException.class)
                    .hasMessageContaining("none is free");
            assertThat(contexts).hasSizeGreaterThan(100);
        } finally {
            contexts.forEach(Nftables::close);
        }

        writesATable("again");
    }
}
