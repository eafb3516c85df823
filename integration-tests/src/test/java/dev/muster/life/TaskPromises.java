package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.life.Census.Container;

/**
 * The right containers run, and each finds its data, its secret, its GPU and the daemon's socket.
 */
record TaskPromises(Model model, Census census, Reported reported, Disks disks) {
    void check() {
        for (Service service : Service.values()) {
            checkContainers(service);
        }
        for (Container container : census.probes()) {
            checkContents(container);
        }
        Gpus.check(census.of(Service.WEB));
    }

    private void checkContainers(Service service) {
        var running = census.of(service);
        if (service == Service.ALONE) {
            assertThat(running).as("the stand-alone container").hasSize(model.off == Model.WORKER ? 0 : 1);
            return;
        }
        var hosts = running.stream().map(Container::host).toList();
        assertThat(hosts).as("the hosts of %s", service).isSubsetOf(model.activeHosts());
        if (service == Service.EDGE) {
            assertThat(hosts).as("the hosts of %s", service).isEqualTo(model.activeHosts());
        }
        int waiting = waitingSlots(service);
        assertThat(running).as("the containers of %s", service).hasSize(model.desired(service) - waiting);
        if (service != Service.PLAIN && !mayWait(service)) {
            assertThat(running)
                    .as("version %d of %s", model.version(service), service)
                    .allMatch(container -> container.version() == model.version(service));
        }
    }

    /** Whether an update of the service may be held up by a task that waits for its volume. */
    boolean mayWait(Service service) {
        return waitingSlots(service == Service.SHOP_APP ? Service.SHOP_CACHE : service) > 0;
    }

    /** How many slots have their data on a host that is drained or off. */
    private int waitingSlots(Service service) {
        if (!service.hasVolume()) {
            return 0;
        }
        return (int) reported.slots(service).stream()
                .filter(slot -> !model.activeHosts().contains(disks.home(service.volume(slot), "mark")))
                .count();
    }

    private void checkContents(Container container) {
        Service service = container.service();
        if (service.hasSecret() && !mayWait(service)) {
            assertThat(container.probe().ask("read /run/secrets/token"))
                    .as("the secret of %s", container)
                    .isEqualTo(model.secret);
        }
        if (service == Service.EDGE) {
            assertThat(container.probe().ask("ping /docker.sock"))
                    .as("the socket in %s", container)
                    .isEqualTo("200");
        }
        if (service.hasVolume()) {
            String volume = service.volume(slot(container));
            String mark = container.probe().ask("read /data/mark");
            assertThat(mark).as("the data of %s", container).matches("\\p{XDigit}{8}");
            assertThat(mark)
                    .as("the data of %s in %s", container, volume)
                    .isEqualTo(model.marks.computeIfAbsent(volume, _ -> mark));
        }
    }

    private int slot(Container container) {
        return reported.tasks(container.service()).stream()
                .filter(task -> Reported.container(task).equals(container.id()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(container + " belongs to no task"))
                .path("Slot")
                .asInt();
    }
}
