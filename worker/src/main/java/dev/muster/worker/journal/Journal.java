package dev.muster.worker.journal;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.ServiceRevision;
import dev.muster.api.SessionMessage;
import dev.muster.api.TaskStatus;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The worker's persistent state, in one directory: {@code tasks}, {@code networks} and {@code leases}, each a whole set
 * of assignments; {@code session}, the last manager's description of the cluster; {@code status/TASK}. One writer for
 * each file.
 *
 * <p>Tasks and networks are two files because they change at different times: endpoint tables with every task of the
 * cluster's networks, this node's tasks only with its own.
 *
 * <p>A file that cannot be read is renamed with the suffix {@code .bad} and counts as absent: the managers send
 * everything again, and containers are removed only when the managers say so.
 */
public final class Journal {
    private static final Logger LOG = System.getLogger(Journal.class.getName());

    private final Path statuses;
    private final CheckedFile tasks;
    private final CheckedFile networks;
    private final CheckedFile leases;
    private final CheckedFile session;

    private Journal(Path directory) {
        this.statuses = directory.resolve("status");
        this.tasks = new CheckedFile(directory.resolve("tasks"));
        this.networks = new CheckedFile(directory.resolve("networks"));
        this.leases = new CheckedFile(directory.resolve("leases"));
        this.session = new CheckedFile(directory.resolve("session"));
    }

    /** Creates the directory if it is missing, accessible only to root. */
    public static Journal open(Path directory) {
        var journal = new Journal(directory);
        try {
            AtomicFiles.createDirectories(journal.statuses);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new JournalFailure(
                    "could not create the journal's directory " + directory + ": " + e.getMessage(), e);
        }
        return journal;
    }

    /** This node's tasks, their revisions and configs; durable on return. Secrets and credentials are left out. */
    public void saveTasks(AssignmentsMessage set) {
        tasks.replace(withoutSecrets(set).toByteArray());
    }

    /** The networks, peers, endpoints and services; durable on return. */
    public void saveNetworks(AssignmentsMessage set) {
        networks.replace(withoutSecrets(set).toByteArray());
    }

    /** What this node grants or revokes as a witness; durable on return. */
    public void saveLeases(AssignmentsMessage set) {
        leases.replace(withoutSecrets(set).toByteArray());
    }

    public Optional<AssignmentsMessage> leases() {
        return read(leases, AssignmentsMessage.parser());
    }

    public Optional<AssignmentsMessage> tasks() {
        return read(tasks, AssignmentsMessage.parser());
    }

    public Optional<AssignmentsMessage> networks() {
        return read(networks, AssignmentsMessage.parser());
    }

    /** Saves the manager's description of the node and the cluster, without the session's id. */
    public void saveSession(SessionMessage message) {
        session.replace(message.toBuilder().clearSessionId().build().toByteArray());
    }

    public Optional<SessionMessage> session() {
        return read(session, SessionMessage.parser());
    }

    /**
     * Saves a status. Set {@code durable} where losing the status would run a task a second time. Otherwise the status
     * only survives the end of this process, which costs no disk write.
     */
    public void saveStatus(String taskId, TaskStatus status, boolean durable) {
        var file = status(taskId);
        if (durable) {
            file.replace(status.toByteArray());
        } else {
            file.overwrite(status.toByteArray());
        }
    }

    public void deleteStatus(String taskId) {
        status(taskId).delete();
    }

    /** All stored statuses, by task id. */
    public Map<String, TaskStatus> statuses() {
        var found = new TreeMap<String, TaskStatus>();
        List<Path> files;
        try (Stream<Path> entries = Files.list(statuses)) {
            files = entries.filter(file -> file.getFileName().toString().indexOf('.') < 0)
                    .toList();
        } catch (IOException e) {
            throw new JournalFailure("could not list " + statuses + ": " + e.getMessage(), e);
        }
        for (var file : files) {
            read(new CheckedFile(file), TaskStatus.parser())
                    .ifPresent(status -> found.put(file.getFileName().toString(), status));
        }
        return found;
    }

    /** Forgets everything: the node belongs to no cluster any more. */
    public void clear() {
        tasks.delete();
        networks.delete();
        leases.delete();
        session.delete();
        statuses().keySet().forEach(this::deleteStatus);
    }

    private CheckedFile status(String taskId) {
        if (taskId.isEmpty() || taskId.indexOf('/') >= 0 || taskId.indexOf('.') >= 0) {
            throw new IllegalArgumentException("not a task id: '" + taskId + "'");
        }
        return new CheckedFile(statuses.resolve(taskId));
    }

    private static AssignmentsMessage withoutSecrets(AssignmentsMessage set) {
        var kept = AssignmentsMessage.newBuilder()
                .setType(AssignmentsMessage.Type.COMPLETE)
                .setGeneration(set.getGeneration());
        for (var change : set.getChangesList()) {
            var item = change.getSet();
            switch (item.getItemCase()) {
                case SECRET, LOGIN, STORAGE_WORK, CSI_WORK, PROXY, VIRTUAL_HOST -> {}
                case REVISION ->
                    kept.addChanges(AssignmentChange.newBuilder()
                            .setSet(Assignment.newBuilder().setRevision(withoutCredentials(item.getRevision()))));
                case TASK, CONFIG, NETWORK, PEER, ENDPOINT, SERVICE, SHARED_IMAGE, LEASE -> kept.addChanges(change);
                case ITEM_NOT_SET -> throw new IllegalArgumentException("a change sets no item: " + change);
            }
        }
        return kept.build();
    }

    private static ServiceRevision withoutCredentials(ServiceRevision revision) {
        if (!revision.getTask().getContainer().hasPull()) {
            return revision;
        }
        var builder = revision.toBuilder();
        builder.getTaskBuilder().getContainerBuilder().clearPull();
        return builder.build();
    }

    private static <M extends Message> Optional<M> read(CheckedFile stored, Parser<M> parser) {
        try {
            var content = stored.read();
            return content.isEmpty() ? Optional.empty() : Optional.of(parser.parseFrom(content.get()));
        } catch (JournalFailure | InvalidProtocolBufferException e) {
            var aside = stored.file().resolveSibling(stored.file().getFileName() + ".bad");
            LOG.log(Level.WARNING, "{0}; moved to {1}, the managers will send it again", e.getMessage(), aside);
            try {
                Files.move(stored.file(), aside, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException again) {
                throw new JournalFailure("could not move aside " + stored.file() + ": " + again.getMessage(), again);
            }
            return Optional.empty();
        }
    }
}
