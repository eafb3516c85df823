package dev.muster.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cli.container.OutputFrames;
import dev.muster.docker.form.StandaloneForms;
import dev.muster.http.HttpFailure;
import dev.muster.tar.TarReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Parsers of the data that goes to and from containers: archives, output frames, and requests to create a container.
 */
final class ContainerSubjects {

    private static final int BLOCK = 512;
    private static final int CHECKSUM = 148;

    /** Where a header has name, type, size, mode, owner, time and link. */
    private static final int[] FIELDS = {0, 156, 124, 100, 108, 136, 157};

    private static final ObjectMapper JSON = new ObjectMapper();

    private ContainerSubjects() {}

    static List<Subject> all() {
        return List.of(
                Subject.of(
                                "tar",
                                ContainerSubjects::archive,
                                "a/,5,,755,0,1,|\na/b,0,,644,12,14000000000,|text\na/c,2,,777,0,1,../b|",
                                "p,x,,644,0,1,|path=long/name;size=4;uid=70000000;mtime=1.5\nb,0,0,644,0,1,|text",
                                "l,L,,644,0,1,|long/name\nb,0,4,644,\u0080\0\0\0\0\0\1\1,1,|text")
                        .allocating(8 << 20, 20_000),
                Subject.of(
                                "frames",
                                ContainerSubjects::frames,
                                "\1\0\0\0\0\0\0\4out\n\2\0\0\0\0\0\0\4err\n",
                                "\1\0\0\0\0\0\0\0",
                                "\1\0\0\0\0\0\0\40" + "a line of 32 bytes, and no more\n")
                        .allocating(8 << 20, 2000),
                Subject.of("container", ContainerSubjects::creation, """
                    {"Image":"a:1","Cmd":["b"],"Entrypoint":"c","Env":["A=b"],"Labels":{"a":"b"},"StopTimeout":3,"Volumes":{"/v":{}},
                    "ExposedPorts":{"80/tcp":{}},"Healthcheck":{"Test":["CMD","true"],"Interval":1000000000}}""", """
                    {"Image":"a","HostConfig":{"Binds":["/a:/b:ro"],"PortBindings":{"80/udp":[{"HostIp":"","HostPort":"8080"}]},
                    "Memory":67108864,"RestartPolicy":{"Name":"on-failure","MaximumRetryCount":3},"ExtraHosts":["a:1.2.3.4"],
                    "SecurityOpt":["no-new-privileges"],"Tmpfs":{"/t":"size=1m"},"LogConfig":{"Type":"none"},"NetworkMode":"n"},
                    "NetworkingConfig":{"EndpointsConfig":{"n":{"Aliases":["x"]}}}}""").allocating(64 << 20, 20_000));
    }

    /** An entry on each line: fields of its header, a bar, its content. Checksums are right, or little would be read. */
    private static boolean archive(String text) {
        var bytes = new ByteArrayOutputStream();
        text.lines()
                .map(line -> (line + "|").split("\\|", -1))
                .forEach(parts -> entry(bytes, parts[0].split(",", -1), parts[1]));
        var reader = new TarReader(new ByteArrayInputStream(bytes.toByteArray()));
        try {
            for (var entry = reader.next(); entry.isPresent(); entry = reader.next()) {
                if (reader.content().readAllBytes().length != entry.get().size()) {
                    throw new AssertionError("the content has another size than " + entry.get());
                }
            }
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    static void entry(ByteArrayOutputStream archive, String[] fields, String content) {
        boolean pax = fields.length > 1 && fields[1].equals("x");
        byte[] body = (pax
                        ? Stream.of(content.split(";", -1))
                                .map(each -> "%06d %s\n".formatted(each.length() + 8, each))
                                .collect(Collectors.joining())
                        : content)
                .getBytes(ISO_8859_1);
        byte[] header = new byte[BLOCK];
        for (int i = 0; i < Math.min(fields.length, FIELDS.length); i++) {
            put(header, FIELDS[i], i == 2 && fields[i].isEmpty() ? Integer.toOctalString(body.length) : fields[i]);
        }
        put(header, CHECKSUM, " ".repeat(8));
        put(
                header,
                CHECKSUM,
                Integer.toOctalString(
                        IntStream.range(0, BLOCK).map(i -> header[i] & 0xff).sum()));
        archive.writeBytes(header);
        archive.writeBytes(Arrays.copyOf(body, Math.ceilDiv(body.length, BLOCK) * BLOCK));
    }

    private static void put(byte[] header, int at, String field) {
        byte[] bytes = field.getBytes(ISO_8859_1);
        System.arraycopy(bytes, 0, header, at, Math.min(bytes.length, BLOCK - at));
    }

    /** Everything except the 8-byte frame headers is output. */
    private static boolean frames(String text) {
        byte[] sent = text.getBytes(ISO_8859_1);
        var got = new ByteArrayOutputStream();
        try (var both = new PrintStream(got, false, ISO_8859_1)) {
            OutputFrames.split(new ByteArrayInputStream(sent), both, both);
        } catch (IOException _) {
            return false;
        }
        if (got.size() > sent.length || (sent.length - got.size()) % 8 != 0) {
            throw new AssertionError(got.size() + " bytes of " + sent.length);
        }
        return true;
    }

    private static boolean creation(String text) {
        try {
            var _ = StandaloneForms.created(JSON.readTree(text));
            return true;
        } catch (JsonProcessingException | HttpFailure _) {
            return false;
        }
    }
}
