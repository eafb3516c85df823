package dev.muster.api.call;

import static dev.muster.api.call.ControlCalls.call;
import static dev.muster.rpc.ObjectType.OBJECT;
import static dev.muster.rpc.UserRole.ADMIN;

import dev.muster.api.FinishMigrationRequest;
import dev.muster.api.ListMigrationsRequest;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.ReturnMigrationRequest;
import dev.muster.rpc.Call;

/** The calls of the control API about a migration from Docker Swarm. It begins with calls in {@link NodeCalls}. */
public final class MigrationCalls {
    private MigrationCalls() {}

    public static Call<ListMigrationsRequest, MigrationsResponse> list() {
        return call("ListMigrations", ADMIN, OBJECT, ListMigrationsRequest.parser(), MigrationsResponse.parser());
    }

    public static Call<ReturnMigrationRequest, MigrationsResponse> back() {
        return call("ReturnMigration", ADMIN, OBJECT, ReturnMigrationRequest.parser(), MigrationsResponse.parser());
    }

    public static Call<FinishMigrationRequest, MigrationsResponse> finish() {
        return call("FinishMigration", ADMIN, OBJECT, FinishMigrationRequest.parser(), MigrationsResponse.parser());
    }
}
