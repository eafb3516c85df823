package dev.muster.manager.control.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceSpec;
import dev.muster.api.container.DeviceNames;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceAdviceTest {
    private final Simulation cluster = new Simulation(1);

    private List<String> advice(ServiceSpec.Builder spec, ServiceSpec... beside) {
        return ServiceAdvice.of(cluster.state(), spec.build(), List.of(beside));
    }

    private static ServiceSpec.Builder behindTraefik() {
        var web = Specs.labelled(Specs.service("web"), "traefik.http.routers.a.rule", "Host(`shop.example.com`)");
        return Specs.labelled(web, "traefik.http.services.a.loadbalancer.server.port", "8080");
    }

    @Test
    void namesTheLabelThatDoesWhatAnotherProgramsWould() {
        var site = Specs.service("site");
        site.getTaskBuilder().getContainerBuilder().addEnv("VIRTUAL_HOST=a.example.com,b.example.com");

        assertThat(advice(behindTraefik())).singleElement().asString().endsWith("route: shop.example.com,port=8080");
        assertThat(advice(site)).singleElement().asString().endsWith("muster.route: a.example.com,port=80");
        for (var times : List.of("30 2 * * *", "0 30 2 * * *")) {
            assertThat(advice(Specs.labelled(Specs.service("job"), "swarm.cronjob.schedule", times)))
                    .singleElement()
                    .asString()
                    .endsWith("muster.schedule: \"30 2 * * *\"");
        }
    }

    @Test
    void isSilentIfThatProgramRunsOrTheServiceDoesNotNeedIt() {
        var traefik = Specs.image(Specs.service("edge"), "traefik:v3");

        assertThat(advice(Specs.labelled(behindTraefik(), "traefik.enable", "false")))
                .isEmpty();
        assertThat(advice(Specs.labelled(behindTraefik(), "muster.route", "shop.example.com")))
                .isEmpty();
        assertThat(advice(behindTraefik(), traefik.build())).isEmpty();
        cluster.create(traefik);
        assertThat(advice(behindTraefik())).isEmpty();
    }

    @Test
    void warnsOfPlaceholdersThatDoNotGiveWhatTheySeemTo() {
        var member = Specs.service("db");
        var container = member.getTaskBuilder().getContainerBuilder();
        container.setHostname("db-{{.Task.Slot}}").addArgs("--format={{.Names}}");
        assertThat(advice(member)).isEmpty();

        container.addArgs("--name=db-{{ .Task.Slot }}");
        assertThat(advice(member)).singleElement().asString().contains("{{ .Task.Slot }} is passed on as text");

        var agent = Specs.global("agent");
        agent.getTaskBuilder().getContainerBuilder().setHostname("agent-{{.Task.Slot}}");
        assertThat(advice(agent)).singleElement().asString().contains("is the ID of the node");
    }

    @Test
    void warnsIfAGpuOfSeveralVendorsWouldFit() {
        for (var vendor : List.of("amd", "nvidia")) {
            var node = Specs.node(vendor);
            node.getDescriptionBuilder().addDevicesBuilder().addNames(vendor + ".com/gpu=0");
            cluster.put(node.build());
        }
        var train = Specs.service("train");
        var reserved = Specs.reservations(train);

        reserved.addGeneric(DeviceNames.reservation("nvidia.com/gpu", 1));
        assertThat(advice(train)).isEmpty();
        reserved.setGeneric(0, DeviceNames.reservation("gpu", 1));
        assertThat(advice(train)).singleElement().asString().contains("amd.com/gpu, nvidia.com/gpu");
        assertThat(advice(Specs.constrained(train, "node.hostname==amd"))).isEmpty();
    }

    @Test
    void warnsOfACsiDriverThatMountsInItsOwnNetwork() {
        var driver = Specs.labelled(Specs.global("nfs"), "muster.csi", "name=nfs");
        driver.getTaskBuilder().getContainerBuilder().setPrivileged(true);

        assertThat(advice(driver)).singleElement().asString().contains("network_mode: host");
        assertThat(advice(Specs.on(driver, "host"))).isEmpty();
    }
}
