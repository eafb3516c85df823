package dev.muster.docker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Service;
import dev.muster.api.UpdateConfig;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceJsonTest {
    private static String json(Service.Builder service) {
        return ObjectJson.service(service.build(), Optional.empty()).node().toString();
    }

    @Test
    void objectsThatClientsIndexAreThereWhenTheyAreEmpty() {
        assertThat(json(Service.newBuilder()))
                .contains("\"Resources\":{}", "\"Placement\":{}", "\"Isolation\":\"default\"");
    }

    @Test
    void privilegesAreShownOnlyAsFarAsTheyWereSent() {
        var service = Service.newBuilder();
        assertThat(json(service)).doesNotContain("Privileges");

        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().getPrivilegesBuilder();
        assertThat(json(service)).contains("\"Privileges\":{\"CredentialSpec\":null,\"SELinuxContext\":null");
        service.getSpecBuilder()
                .getTaskBuilder()
                .getContainerBuilder()
                .getPrivilegesBuilder()
                .setNoNewPrivileges(true);
        assertThat(json(service))
                .contains("\"Privileges\":{\"CredentialSpec\":null,\"SELinuxContext\":null,\"NoNewPrivileges\":true}");
    }

    @Test
    void ratiosAreShownAsTheyWereWritten() {
        var service = Service.newBuilder();
        service.getSpecBuilder()
                .setUpdate(UpdateConfig.newBuilder().setMaxFailureRatio(0.2f))
                .setRollback(UpdateConfig.newBuilder());

        assertThat(json(service)).contains("\"MaxFailureRatio\":0.2,", "\"MaxFailureRatio\":0,");
    }

    @Test
    void aServiceWithoutVirtualAddressAndPortsHasNoEndpoint() {
        var spec = EndpointSpec.newBuilder().setMode(EndpointSpec.Mode.DNSRR);
        var service = Service.newBuilder();
        service.getSpecBuilder().setEndpoint(spec);
        service.getEndpointBuilder().setSpec(spec);

        assertThat(json(service)).contains("\"EndpointSpec\":{\"Mode\":\"dnsrr\"}", "\"Endpoint\":{\"Spec\":{}}");
    }
}
