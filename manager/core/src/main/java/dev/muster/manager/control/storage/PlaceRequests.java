package dev.muster.manager.control.storage;

import dev.muster.api.DataPlace;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.VolumeOwner;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcCode;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code volume forget} for a host directory, or a volume that is mounted from elsewhere. It deletes no file. One thread. */
record PlaceRequests(NewOperations operations) {
    /** False if the name is not that of such data. */
    boolean forget(String reference) {
        var place = find(reference);
        place.ifPresent(one -> operations.changes.update(one.toBuilder()
                .clearFound()
                .setForgottenAt(Timestamps.of(operations.changes.at()))
                .build()));
        return explain(reference);
    }

    boolean explain(String reference) {
        var place = find(reference);
        place.ifPresent(one -> operations.response.addWarnings(
                VolumeOwner.parse(one.getOwner()).service()
                        + " no longer waits for " + one.getName() + " on " + one.getNodeName()
                        + ". No file is deleted, but its next task starts with what its node has there"));
        return place.isPresent();
    }

    /** By NAME, or by NAME@SERVICE if several have that name. */
    private Optional<DataPlace> find(String reference) {
        var name = reference.replaceFirst("/+$", "");
        var places = Stream.of(name, name.replaceFirst("@[^@]*$", ""))
                .distinct()
                .flatMap(one -> DataPlaces.named(operations.state, one))
                .filter(place -> place.hasFound()
                        && (place.getName().equals(name)
                                || DataPlaces.reference(place).equals(name)))
                .toList();
        if (places.size() > 1) {
            throw ControlFailure.precondition("several tasks have data in " + name + ". Name one: "
                    + Words.few(places.stream().map(DataPlaces::reference).toList()));
        }
        if (places.isEmpty() && reference.startsWith("/")) {
            throw new ControlFailure(RpcCode.NOT_FOUND, "no task is known to have data in " + reference);
        }
        return places.stream().findFirst();
    }
}
