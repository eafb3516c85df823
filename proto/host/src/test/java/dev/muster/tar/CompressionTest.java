package dev.muster.tar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.muster.host.Program;
import dev.muster.host.SearchPath;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unpacks with the real programs, which run in namespaces of their own. */
@Tag("kernel")
class CompressionTest {
    /** More than the pipes hold, also when it is compressed. */
    private final byte[] content = new byte[1 << 20];

    CompressionTest() {
        new Random(1).nextBytes(content);
    }

    private byte[] packed(String program) throws InterruptedException {
        assumeTrue(SearchPath.ofProcess().find(program).isPresent(), program + " is not installed");
        var packed = new ByteArrayOutputStream();
        new Program(program, "-1c").input(content).capture(packed, 2 << 20).check();
        return packed.toByteArray();
    }

    private static byte[] unpacked(InputStream sent) throws IOException {
        try (var in = Compression.uncompressed(sent)) {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "xz", "bzip2", "zstd"})
    void unpacksAllMembersOfAStream(String program) throws Exception {
        byte[] member = packed(program);
        byte[] both =
                unpacked(new SequenceInputStream(new ByteArrayInputStream(member), new ByteArrayInputStream(member)));
        assertThat(both).hasSize(2 * content.length).startsWith(content).endsWith(content);
    }

    @ParameterizedTest
    @ValueSource(strings = {"xz", "bzip2", "zstd"})
    void refusesAStreamWithoutItsLastByte(String program) throws Exception {
        byte[] whole = packed(program);
        assertThatThrownBy(() -> unpacked(new ByteArrayInputStream(Arrays.copyOf(whole, whole.length - 1))))
                .isInstanceOf(TarFailure.class)
                .hasMessageStartingWith(program + " failed: ");
    }

    @Test
    void refusesAStreamThatNeedsTooMuchMemory() throws Exception {
        var _ = packed("xz");
        // The letter x, with a dictionary of 1 GiB.
        byte[] greedy = HexFormat.of()
                .parseHex("fd377a585a000004e6d6b44602002101240000005e1fc7f9010000780000"
                        + "000045aeef83f8ee160a00011901a52c81cc1fb6f37d010000000004595a");
        assertThatThrownBy(() -> unpacked(new ByteArrayInputStream(greedy)))
                .isInstanceOf(TarFailure.class)
                .hasMessageContaining("memory");
    }

    @Test
    void passesOnTheFailureOfItsSource() throws Exception {
        var closed = InputStream.nullInputStream();
        closed.close();
        var sent = new SequenceInputStream(new ByteArrayInputStream(packed("xz")), closed);
        assertThatThrownBy(() -> unpacked(sent))
                .isNotInstanceOf(TarFailure.class)
                .hasMessage("Stream closed");
    }

    @Test
    void endsItsProgramWhenItIsClosedEarly() throws Exception {
        var sent = new ByteArrayInputStream(packed("xz"));
        try (var in = Compression.uncompressed(sent)) {
            assertThat(in.read()).isEqualTo(content[0] & 0xff);
        }
        assertThat(sent.available()).isPositive();
    }
}
