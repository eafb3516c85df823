package dev.muster.worker.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Driver;
import dev.muster.api.LogStream;
import dev.muster.api.log.LogPattern;
import dev.muster.worker.log.LogQuery.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every query on a log of several files must give the same answer as a plain filter over all of its lines. */
class LogSearchTest {
    private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00Z");
    private static final String[] WORDS = {"order", "payment", "PAYMENT failed", "cart", "health", "user", "cache"};
    private static final int LINES = 4000;
    private static final int QUERIES = 50;

    @TempDir
    Path directory;

    private final AtomicLong millis = new AtomicLong();
    private final SplittableRandom random = new SplittableRandom(20);

    /** Many lines have the time of another one. */
    private InstantSource clock() {
        return () -> BEGIN.plusMillis(millis.get() / 4);
    }

    private List<LogLine> write(LogSpool spool) throws IOException, InterruptedException {
        var driver = Driver.newBuilder().setName("json-file");
        spool.prepare(
                "c1",
                driver.putOptions("max-size", "256k")
                        .putOptions("max-file", "9")
                        .build(),
                TestLogs.ORIGIN);
        for (int done = 0; done < LINES; ) {
            var text = new StringBuilder();
            for (int i = random.nextInt(1, 60); i > 0; i--) {
                text.append(WORDS[random.nextInt(WORDS.length)])
                        .append(" x".repeat(random.nextInt(80)))
                        .append(done++)
                        .append('\n');
            }
            String stream = random.nextInt(3) == 0 ? "err" : "out";
            Files.writeString(
                    directory.resolve("c1/spool").resolve(stream + ".1000000000"),
                    text,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            millis.addAndGet(random.nextInt(20));
            // Takes what is in the spool.
            spool.read("c1", LogQuery.everything().before(new Mark(Instant.EPOCH, 0)), _ -> true);
        }
        return read(spool, LogQuery.everything());
    }

    private static List<LogLine> read(LogSpool spool, LogQuery query) throws InterruptedException {
        List<LogLine> lines = new ArrayList<>();
        spool.read("c1", query, lines::add);
        return lines;
    }

    /** A random query without a tail. */
    private LogQuery query(List<LogLine> all) {
        Optional<Instant> since = random.nextInt(3) == 0 ? Optional.of(any(all).time()) : Optional.empty();
        Optional<Instant> until = random.nextInt(3) == 0 ? Optional.of(any(all).time()) : Optional.empty();
        int streams = random.nextInt(4);
        var query = new LogQuery(streams != 1, streams != 2, false, OptionalLong.empty(), since, until);
        if (random.nextInt(4) > 0) {
            String pattern = new String[] {"payment", "PAYMENT", "1234", "nothing", "x3.*7$"}[random.nextInt(5)];
            query = query.searching(LogPattern.of(pattern), random.nextInt(5));
        }
        return query;
    }

    private LogLine any(List<LogLine> lines) {
        return lines.get(random.nextInt(lines.size()));
    }

    /** The plain filter. */
    private static List<LogLine> expected(List<LogLine> all, LogQuery query) {
        List<LogLine> wanted = all.stream().filter(query::wants).toList();
        if (query.search().isEmpty()) {
            return wanted;
        }
        var search = query.search().get();
        var found = new TreeSet<Integer>();
        for (int i = 0; i < wanted.size(); i++) {
            if (search.pattern().finds(wanted.get(i).text())) {
                IntStream.rangeClosed(
                                Math.max(0, i - search.around()), Math.min(wanted.size() - 1, i + search.around()))
                        .forEach(found::add);
            }
        }
        return found.stream().map(wanted::get).toList();
    }

    private static List<Long> positions(List<LogLine> lines) {
        return lines.stream().map(LogLine::position).toList();
    }

    private static LogQuery last(LogQuery query, int lines) {
        return new LogQuery(
                query.stdout(),
                query.stderr(),
                false,
                OptionalLong.of(lines),
                query.since(),
                query.until(),
                query.search(),
                query.before(),
                OptionalLong.empty());
    }

    @Test
    void searchingAndPagingGiveWhatAFilterOverAllLinesGives() throws Exception {
        try (LogSpool spool = TestLogs.open(directory, clock())) {
            List<LogLine> all = write(spool);
            assertThat(all).hasSizeGreaterThanOrEqualTo(LINES);
            assertThat(JsonLog.generations(directory.resolve("c1"))).hasSizeGreaterThan(1);
            assertThat(positions(all)).isSorted().doesNotHaveDuplicates();
            for (int i = 0; i < QUERIES; i++) {
                LogQuery query = query(all);
                List<Long> expected = positions(expected(all, query));
                assertThat(positions(read(spool, query))).as("%s", query).isEqualTo(expected);

                int count = random.nextInt(40);
                assertThat(positions(read(spool, last(query, count))))
                        .as("the last %d of %s", count, query)
                        .isEqualTo(expected.subList(Math.max(0, expected.size() - count), expected.size()));

                long position = any(all).position();
                assertThat(positions(read(spool, query.after(position))))
                        .as("after %d of %s", position, query)
                        .isEqualTo(expected.stream()
                                .filter(each -> each > position)
                                .toList());
                pages(spool, query, expected);
            }
        }
    }

    /** Pages backwards, like a user who scrolls up. */
    private void pages(LogSpool spool, LogQuery query, List<Long> expected) throws InterruptedException {
        int size = Math.max(20, expected.size() / 4);
        List<Long> read = new ArrayList<>();
        LogQuery next = last(query, size);
        while (true) {
            List<LogLine> page = read(spool, next);
            if (page.isEmpty()) {
                break;
            }
            read.addAll(positions(page).reversed());
            var oldest = page.getFirst();
            next = next.before(new Mark(oldest.time(), oldest.position()));
        }
        Collections.reverse(read);
        assertThat(read).as("%s in pages of %d", query, size).isEqualTo(expected);
    }

    @Test
    void saysWhatIsAHitAndWhereLinesAreLeftOut() throws Exception {
        try (LogSpool spool = TestLogs.open(directory, clock())) {
            spool.prepare("c1", Driver.getDefaultInstance(), TestLogs.ORIGIN);
            Files.writeString(directory.resolve("c1/spool/out.1000000000"), "a\nb\nc\nhit\nd\ne\nf\ng\nhit\n");
            List<LogLine> lines = read(spool, LogQuery.everything().searching(LogPattern.of("hit"), 1));
            assertThat(lines).extracting(LogLine::text).containsExactly("c\n", "hit\n", "d\n", "g\n", "hit\n");
            assertThat(lines).extracting(line -> line.role().near()).containsExactly(true, false, true, true, false);
            assertThat(lines).extracting(line -> line.role().apart()).containsExactly(true, false, false, true, false);
        }
    }

    @Test
    void aSearchFollowsAndEndsWhenItsTimeIsOver() throws Exception {
        try (LogSpool spool = TestLogs.open(directory, clock())) {
            spool.prepare("c1", Driver.getDefaultInstance(), TestLogs.ORIGIN);
            Path out = directory.resolve("c1/spool/out.1000000000");
            Files.writeString(out, "1 no\n2 hit\n");
            List<LogLine> seen = Collections.synchronizedList(new ArrayList<>());
            var query = new LogQuery(
                            true, true, true, OptionalLong.empty(), Optional.empty(), Optional.of(BEGIN.plusSeconds(9)))
                    .searching(LogPattern.of("hit"), 1);
            Thread reader = Thread.ofVirtual().start(() -> {
                try {
                    spool.read("c1", query, seen::add);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            LogSpoolTest.await(() -> seen.size() == 2);
            Files.writeString(out, "3 no\n4 no\n5 no\n6 hit\n", StandardOpenOption.APPEND);
            LogSpoolTest.await(() -> seen.size() == 5);
            assertThat(seen)
                    .extracting(LogLine::text)
                    .containsExactly("1 no\n", "2 hit\n", "3 no\n", "5 no\n", "6 hit\n");

            millis.addAndGet(4 * 60_000);
            assertThat(reader.join(Duration.ofMinutes(1))).as("reading ended").isTrue();
            assertThat(seen).extracting(LogLine::stream).containsOnly(LogStream.LOG_STDOUT);
        }
    }
}
