package dev.muster.worker.storage;

import dev.muster.api.DataVersion;
import dev.muster.api.StorageReport;
import dev.muster.api.StorageWork;
import dev.muster.api.TransferPass;
import dev.muster.api.WorkVolume;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.VolumeVersions;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/** Checks the volumes of a work against what the managers expect, and gives them the work's generations. Thread-safe. */
public record VolumeGenerations(LocalVolumes volumes, String hostname) {
    /** The present versions, by name. Fails if one is not the expected one. */
    public Map<String, DataVersion> check(StorageWork work) {
        return work.getVolumesList().stream().collect(Collectors.toMap(WorkVolume::getName, this::check));
    }

    private DataVersion check(WorkVolume volume) {
        if (volume.hasExpected()) {
            volumes.inventory()
                    .problem(volume.getName(), volume.getExpected(), hostname)
                    .ifPresent(problem -> {
                        throw new WorkFailure(problem);
                    });
        }
        return volumes.inventory().look(volume.getName()).getVersion();
    }

    /** For a volume that has just been cloned: a disk with the new generation then has all that the clone has. */
    public DataVersion advance(WorkVolume volume) throws IOException {
        try (var _ = volumes.exclusive(volume.getName())) {
            var version = check(volume).toBuilder();
            if (volume.getGeneration() != 0 && !version.getId().isEmpty()) {
                version.setGeneration(Math.max(version.getGeneration() + 1, volume.getGeneration()));
                VolumeVersions.store(
                        new StorageLayout(volumes.root()).volume(volume.getName()), version.getGeneration());
            }
            return version.build();
        }
    }

    /** Advances the cloned volumes of a pass. The managers hear of it first, or the copy would look newer than its source. */
    TransferPass advance(StorageWork work, TransferPass cloned) throws IOException, InterruptedException {
        var pass = cloned.toBuilder();
        for (var volume : work.getVolumesList()) {
            pass.putVolumes(
                    volume.getName(),
                    cloned.getVolumesOrThrow(volume.getName()).toBuilder()
                            .setPreviousGeneration(check(volume).getGeneration())
                            .setGeneration(advance(volume).getGeneration())
                            .build());
        }
        if (work.getVolumesList().stream().anyMatch(volume -> volume.getGeneration() != 0)) {
            volumes.reporter().flush();
        }
        return pass.build();
    }

    void adopt(StorageWork work, StorageReport.Builder report) throws IOException {
        for (var volume : work.getVolumesList()) {
            if (work.getAdopt().getEmptied()) {
                volumes.inventory().acceptEmpty(volume.getName());
            }
            report.putVersions(volume.getName(), advance(volume));
        }
    }
}
