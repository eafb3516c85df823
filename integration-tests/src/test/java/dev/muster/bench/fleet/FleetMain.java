package dev.muster.bench.fleet;

import dev.muster.pki.ManagerAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;

/**
 * {@code FleetMain NODES INGRESS-NODES TASKS WARM OVERLOAD-SECONDS ADDRESS,DIRECTORY,PID…}, with one such argument for each manager. {@code TOKEN} has the
 * join token, and {@code LINK} the link of {@code muster dashboard}.
 */
public final class FleetMain {
    private FleetMain() {}

    public static void main(String[] args) throws Exception {
        var managers = Arrays.stream(args).skip(5).map(RealManager::parse).toList();
        var addresses = managers.stream()
                .map(manager -> manager.address() + ":" + ManagerAddress.DEFAULT_PORT)
                .toList();
        try (var fleet = new Fleet(addresses, InstantSource.system(), System::nanoTime)) {
            new FleetBench(fleet, managers, Integer.parseInt(args[0]), Integer.parseInt(args[2]), System.out)
                    .run(
                            Integer.parseInt(args[1]),
                            Boolean.parseBoolean(args[3]),
                            Duration.ofSeconds(Long.parseLong(args[4])),
                            System.getenv("TOKEN"),
                            System.getenv("LINK"));
        }
    }
}
