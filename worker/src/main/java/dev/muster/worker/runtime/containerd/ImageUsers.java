package dev.muster.worker.runtime.containerd;

import dev.muster.worker.runtime.oci.ContainerUser;
import dev.muster.worker.runtime.oci.UserDatabase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Resolves an image's user names to ids. Caches the results for recent images, which never change. Thread safe. */
final class ImageUsers {

    private static final int REMEMBERED_IMAGES = 64;

    private final Map<String, UserDatabase> byChainId = new LinkedHashMap<>(16, 0.75f, true);

    /** Resolves the user of a container that is being created from an unpacked image. */
    ContainerUser resolve(String chainId, RootFiles image, String user, List<String> groups) {
        UserDatabase database;
        synchronized (byChainId) {
            database = byChainId.get(chainId);
        }
        if (database == null) {
            database = read(image);
            synchronized (byChainId) {
                byChainId.put(chainId, database);
                if (byChainId.size() > REMEMBERED_IMAGES) {
                    byChainId.remove(byChainId.keySet().iterator().next());
                }
            }
        }
        return database.resolve(user, groups);
    }

    /** Resolves the user of a command in a running container, which may have changed its own files. */
    static ContainerUser resolveInside(int pid, String user, List<String> groups) {
        try (RootFiles files = RootFiles.ofContainer(pid)) {
            return read(files).resolve(user, groups);
        }
    }

    private static UserDatabase read(RootFiles files) {
        return UserDatabase.parse(
                files.text("/etc/passwd").orElse(""), files.text("/etc/group").orElse(""));
    }
}
