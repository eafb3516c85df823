package dev.muster.worker.files;

import com.google.protobuf.ByteString;
import dev.muster.api.TaskFile;
import dev.muster.api.TaskFileRequest;
import dev.muster.api.Timestamps;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.tar.FileNames;
import dev.muster.tar.TarEntry.FileType;
import dev.muster.worker.mount.HeldPath;
import dev.muster.worker.mount.MountFailure;
import dev.muster.worker.mount.MountTable;
import dev.muster.worker.secret.SecretMounts;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * Shows a user the directories and files that a process sees. No link leads out of the process's root. Only regular
 * files are opened, and none of a secret or of the kernel. Blocks as long as the file system does; throws
 * {@link RpcFailure} with a text for the user.
 */
public record FileBrowser(int pid) {
    private static final int PAGE_ENTRIES = 100;

    /** All names are sorted in memory for each page. */
    private static final int MAX_NAMES = 50_000;

    private static final int MAX_TEXT_BYTES = 48 * 1024;
    private static final int PART_BYTES = 128 * 1024;

    /** A browser keeps a download in memory until it is complete. */
    private static final long MAX_DOWNLOAD_BYTES = 256L * 1024 * 1024;

    /** Their files look regular, but reading one may never end, or give the memory of a process. */
    private static final Set<String> KERNEL = Set.of("proc", "sysfs", "debugfs", "tracefs", "securityfs");

    /** Takes the parts of an answer. */
    public interface Receiver {
        void accept(TaskFile part) throws IOException;
    }

    public void answer(TaskFileRequest request, Receiver receiver) throws IOException {
        try (var file = find(request.getPath())) {
            boolean directory = Files.isDirectory(file.path());
            var withheld = directory ? "It is a directory." : withheld(file);
            if (request.getDownload() && !withheld.isEmpty()) {
                throw new RpcFailure(
                        RpcCode.FAILED_PRECONDITION, request.getPath() + " cannot be downloaded. " + withheld);
            } else if (request.getDownload()) {
                download(file, receiver);
            } else if (directory) {
                receiver.accept(list(file, request.getPage()));
            } else {
                receiver.accept(
                        withheld.isEmpty()
                                ? preview(file)
                                : TaskFile.newBuilder().setWithheld(withheld).build());
            }
        }
    }

    private HeldPath find(String path) {
        try {
            return HeldPath.inRoot(Path.of("/proc/" + pid + "/root"), path)
                    .orElseThrow(() -> new RpcFailure(RpcCode.NOT_FOUND, "the container has no file " + path));
        } catch (MountFailure e) {
            throw new RpcFailure(RpcCode.FAILED_PRECONDITION, String.valueOf(e.getMessage()));
        }
    }

    /** Judges the held file and not its path, so that no link and no second mount leads around the check. */
    private String withheld(HeldPath file) throws IOException {
        if (!Files.isRegularFile(file.path())) {
            return "It is a pipe, a socket or a device.";
        }
        var system = MountTable.fileSystem(pid, file);
        if (system.isEmpty()) {
            return "Its file system is no longer mounted.";
        }
        if (system.get().source().equals(SecretMounts.SOURCE)) {
            return "It holds a secret. The content of a secret is never shown.";
        }
        if (KERNEL.contains(system.get().type())) {
            return "It is a kernel interface. Read it in a shell.";
        }
        return Files.size(file.path()) > MAX_DOWNLOAD_BYTES
                ? "It is larger than 256 MB. Copy it with `muster cp`."
                : "";
    }

    private static TaskFile list(HeldPath directory, int wanted) throws IOException {
        var names = new ArrayList<Path>();
        boolean incomplete;
        try (var stream = Files.newDirectoryStream(directory.path())) {
            var all = stream.iterator();
            while (all.hasNext() && names.size() < MAX_NAMES) {
                names.add(all.next().getFileName());
            }
            incomplete = all.hasNext();
        } catch (DirectoryIteratorException e) {
            throw new IOException(e.getMessage(), e);
        }
        names.sort(Comparator.naturalOrder());
        int pages = Math.max(1, Math.ceilDiv(names.size(), PAGE_ENTRIES));
        int page = Math.clamp(wanted, 1, pages);
        var answer = TaskFile.newBuilder()
                .setDirectory(true)
                .setPage(page)
                .setPages(pages)
                .setEntryCount(names.size())
                .setIncomplete(incomplete);
        for (var name : names.subList((page - 1) * PAGE_ENTRIES, Math.min(names.size(), page * PAGE_ENTRIES))) {
            var path = directory.path().resolve(name);
            FileStatus.of(path)
                    .ifPresent(status -> answer.addEntriesBuilder()
                            .setName(FileNames.text(name))
                            .setMode(status.mode())
                            .setSize(status.size())
                            .setModified(Timestamps.of(status.modified()))
                            .setLinkTarget(
                                    status.type().equals(Optional.of(FileType.SYMBOLIC_LINK)) ? target(path) : ""));
        }
        return answer.build();
    }

    /** Empty if the link has gone meanwhile, or has no target for this process, as /proc/self has not. */
    private static String target(Path link) {
        try {
            return FileNames.text(Files.readSymbolicLink(link));
        } catch (IOException _) {
            return "";
        }
    }

    private static TaskFile preview(HeldPath file) throws IOException {
        var answer = TaskFile.newBuilder().setSize(Files.size(file.path()));
        try (var in = Files.newInputStream(file.path())) {
            var start = ByteString.copyFrom(in.readNBytes(MAX_TEXT_BYTES + 1));
            if (start.size() <= MAX_TEXT_BYTES
                    && start.isValidUtf8()
                    && start.toStringUtf8().indexOf(0) < 0) {
                answer.setContent(start);
            }
        }
        return answer.build();
    }

    /** A file that grows meanwhile is sent as far as it went at the start. */
    private static void download(HeldPath file, Receiver receiver) throws IOException {
        try (var in = Files.newInputStream(file.path())) {
            long left = Files.size(file.path());
            receiver.accept(TaskFile.newBuilder().setSize(left).build());
            while (left > 0) {
                byte[] part = in.readNBytes((int) Math.min(left, PART_BYTES));
                if (part.length == 0) {
                    throw new RpcFailure(RpcCode.ABORTED, "the file was truncated while it was read");
                }
                receiver.accept(TaskFile.newBuilder()
                        .setContent(ByteString.copyFrom(part))
                        .build());
                left -= part.length;
            }
        }
    }
}
