package dev.muster.docker.form;

import dev.muster.api.InitRequest;
import dev.muster.api.JoinRequest;
import dev.muster.api.UnlockRequest;

/** The forms of the requests to create, join or unlock a cluster. */
public final class MembershipForms {
    public static final Form<InitRequest> INIT = Form.of(InitRequest.getDefaultInstance())
            .some("ListenAddr", "listen_address")
            .some("AdvertiseAddr", "advertise_address")
            .some("DataPathAddr", "data_path_address")
            .some("DataPathPort")
            .some("ForceNewCluster")
            .some("Spec", "spec", ClusterForms.CLUSTER)
            .some("AutoLockManagers", "autolock")
            .some("Availability")
            .some("DefaultAddrPool", "default_address_pools")
            .some("SubnetSize");

    public static final Form<JoinRequest> JOIN = Form.of(JoinRequest.getDefaultInstance())
            .some("ListenAddr", "listen_address")
            .some("AdvertiseAddr", "advertise_address")
            .some("DataPathAddr", "data_path_address")
            .some("RemoteAddrs", "remote_addresses")
            .some("JoinToken", "token")
            .some("Availability");

    public static final Form<UnlockRequest> UNLOCK =
            Form.of(UnlockRequest.getDefaultInstance()).some("UnlockKey", "key");

    private MembershipForms() {}
}
