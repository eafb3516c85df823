package dev.muster.manager.control.gate;

import dev.muster.api.Actor;
import dev.muster.api.AuditEntry;
import dev.muster.api.AuditEntry.Category;
import dev.muster.api.AuditSubject;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpCaller;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.manager.control.user.Audit;
import dev.muster.manager.state.write.AuditLog;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Records the calls that leave no change in the cluster's state, as their rules say. An entry that the cluster
 * cannot take goes only to the daemon's log, and the call goes on: a backup is needed most when managers fail. Any
 * thread.
 */
public final class CallAudit {
    /** Entries that wait for the other managers. */
    private static final int MAX_PENDING = 256;

    private final Supplier<Optional<Audit>> audit;
    private final String host;
    private final InstantSource clock;
    private final Executor writers;
    private final AuditLimits limits = new AuditLimits();
    private final Semaphore pending = new Semaphore(MAX_PENDING);

    /**
     * @param audit the cluster's audit log; empty while this node is not a manager
     * @param host this node's name
     * @param writers runs the writes, which block
     */
    public CallAudit(Supplier<Optional<Audit>> audit, String host, InstantSource clock, Executor writers) {
        this.audit = audit;
        this.host = host;
        this.clock = clock;
        this.writers = writers;
    }

    static Actor actor(HttpCaller caller) {
        return Actor.newBuilder()
                .setName(caller.name())
                .setAddress(caller.address())
                .build();
    }

    /** Records a call that the caller's role does not allow. */
    void refused(Route route, Exchange exchange) throws IOException {
        failed(AuditedRequest.of(route, exchange), 403);
    }

    /** Runs a call that is allowed. */
    void run(Route route, Exchange exchange, Handler handler) throws IOException {
        var recorded = route.rule().recorded();
        boolean reads = route.method().equals("GET") || route.method().equals("HEAD");
        if (recorded == Recorded.NOTHING || (recorded == Recorded.FAILURE && reads)) {
            handler.handle(exchange);
            return;
        }
        var request = AuditedRequest.of(route, exchange);
        if (recorded == Recorded.REQUEST) {
            write(action(request).setResult("requested").build());
        }
        int status = 0;
        try {
            handler.handle(request.exchange());
        } catch (HttpFailure failure) {
            status = failure.status();
            throw failure;
        } finally {
            // A switch of protocols comes before the outcome.
            boolean failedAfterSwitch = status != 0 && exchange.status() == 101;
            ended(request, recorded, exchange.answered() && !failedAfterSwitch ? exchange.status() : status);
        }
    }

    /** @param status 0 if there was no answer */
    private void ended(AuditedRequest request, Recorded recorded, int status) {
        boolean done = status > 0 && status < 400;
        var role = request.exchange().caller().role();
        switch (recorded) {
            case NOTHING -> {}
            case CONTAINER_ACTION -> {
                if (!done) {
                    failed(request, status);
                }
            }
            case FAILURE, REQUEST -> {
                // After an error of the server it is not known whether a change was made. If so, it has its own entry.
                if ((status >= 400 && status < 500) || status == 501) {
                    failed(request, status);
                }
            }
            case OUTCOME -> {
                if (done) {
                    write(action(request).build());
                } else {
                    failed(request, status);
                }
            }
            case TOKENS -> {
                if (done && role == UserRole.ADMIN && !request.asksForLess()) {
                    writeLimited(entry(request, "").setCategory(Category.READ).build());
                }
            }
            case SERVICE_VALUES, VALUES, CONTAINER_VALUES -> {
                if (done && role.seesValues() && !request.asksForLess()) {
                    values(request, recorded);
                }
            }
        }
    }

    private void values(AuditedRequest request, Recorded recorded) {
        if (recorded == Recorded.SERVICE_VALUES) {
            audit.get()
                    .flatMap(log -> log.serviceWithValues(request.object()))
                    .ifPresent(name -> writeLimited(entry(request, name, "service")
                            .setCategory(Category.READ)
                            .build()));
            return;
        }
        var entry = entry(request, "")
                .setCategory(Category.READ)
                .setDetail(recorded == Recorded.VALUES ? "in services or tasks" : "in containers")
                .build();
        if (!limits.isRepeated(entry, clock.instant())
                && (recorded == Recorded.CONTAINER_VALUES
                        || audit.get().filter(Audit::anyServiceHasValues).isPresent())) {
            writeLimited(entry);
        }
    }

    /** The error's text is left out, because it may quote the request. */
    private void failed(AuditedRequest request, int status) {
        String result = switch (status) {
            case 403 ->
                "refused for the role " + request.exchange().caller().role().word();
            case 400, 501 -> "failed: invalid or not possible";
            case 404 -> "failed: not found";
            case 409 -> "failed: conflict";
            default -> "failed";
        };
        String type = request.route().rule().type().word();
        var entry = entry(request, "").setCategory(Category.FAILURE).setResult(result);
        for (String object : request.objects()) {
            String name = audit.get().flatMap(log -> log.nameOf(type, object)).orElse(object);
            entry.addSubjects(AuditSubject.newBuilder().setType(type).setName(name));
        }
        writeLimited(entry.build());
    }

    private AuditEntry.Builder action(AuditedRequest request) {
        var name = request.newName();
        return entry(request, request.object()).setDetail((name.isEmpty() ? "" : "as " + name + ", ") + "on " + host);
    }

    private static AuditEntry.Builder entry(AuditedRequest request, String object) {
        return entry(request, object, request.route().rule().type().word());
    }

    /** The object has no kind and no id, so that the entry is not taken for an event in that object's history. */
    private static AuditEntry.Builder entry(AuditedRequest request, String object, String type) {
        var entry = AuditEntry.newBuilder()
                .setActor(actor(request.exchange().caller()))
                .setAction(request.route().rule().action());
        if (!object.isEmpty()) {
            entry.addSubjects(AuditSubject.newBuilder().setType(type).setName(object));
        }
        return entry;
    }

    private void writeLimited(AuditEntry entry) {
        limits.admit(entry, clock.instant()).ifPresent(this::write);
    }

    private void write(AuditEntry entry) {
        var log = audit.get();
        if (log.isEmpty() || !pending.tryAcquire()) {
            AuditLog.write(entry);
            return;
        }
        writers.execute(() -> CurrentActor.as(entry.getActor(), () -> {
            try {
                log.get().note(entry);
            } catch (RpcFailure _) {
                AuditLog.write(entry);
            } finally {
                pending.release();
            }
            return entry;
        }));
    }
}
