package dev.muster.worker.device;

import java.nio.file.Path;
import java.util.Optional;

/**
 * One entry of a CDI file.
 *
 * @param name VENDOR/CLASS=NAME
 * @param common the edits for any device of its file
 * @param problem why its edits cannot be applied; empty if they can
 */
record CdiDevice(String name, Path file, DeviceEdits common, DeviceEdits own, Optional<String> problem) {}
