package dev.muster.trust;

import dev.muster.host.Sleep;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * {@code CfsslMain ADDRESS PORT LIFETIME-SECONDS ROOT-FILE}: runs a {@link CfsslServer} until it is killed, and prints
 * the requests. Once there is a {@code ROOT-FILE.lasting}, its certificates live for a day.
 */
final class CfsslMain {
    private CfsslMain() {}

    public static void main(String[] args) throws Exception {
        var server = CfsslServer.start(args[0], Integer.parseInt(args[1]), Duration.ofSeconds(Long.parseLong(args[2])));
        Files.writeString(Path.of(args[3] + ".new"), server.rootPem(), StandardOpenOption.CREATE_NEW);
        Files.move(Path.of(args[3] + ".new"), Path.of(args[3]));
        var told = 0;
        while (true) {
            if (Files.exists(Path.of(args[3] + ".lasting"))) {
                server.signFor(Duration.ofDays(1));
            }
            var asked = server.asked();
            asked.subList(told, asked.size()).forEach(System.out::println);
            told = asked.size();
            Sleep.sleep(Duration.ofMillis(200));
        }
    }
}
