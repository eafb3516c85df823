package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.ADDRESS;
import static dev.muster.rpc.UserRole.ADMIN;
import static dev.muster.rpc.UserRole.VIEWER;

import dev.muster.api.CreateAddressRequest;
import dev.muster.api.CreateAddressResponse;
import dev.muster.api.ListAddressesRequest;
import dev.muster.api.ListAddressesResponse;
import dev.muster.api.RemoveAddressRequest;
import dev.muster.api.RemoveAddressResponse;
import dev.muster.rpc.Call;

/** The calls of the control API about floating addresses. */
public final class AddressCalls {
    private AddressCalls() {}

    public static Call<CreateAddressRequest, CreateAddressResponse> create() {
        return call("CreateAddress", ADMIN, ADDRESS, CreateAddressRequest.parser(), CreateAddressResponse.parser());
    }

    public static Call<ListAddressesRequest, ListAddressesResponse> list() {
        return call("ListAddresses", VIEWER, ADDRESS, ListAddressesRequest.parser(), ListAddressesResponse.parser());
    }

    public static Call<RemoveAddressRequest, RemoveAddressResponse> remove() {
        return call("RemoveAddress", ADMIN, ADDRESS, RemoveAddressRequest.parser(), RemoveAddressResponse.parser());
    }
}
