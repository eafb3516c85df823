package dev.muster.worker.runtime.containerd;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("kernel")
class RuncRealTest extends ContainerdRuntimeRealTest implements CdiContract, GuardContract {

    @Override
    public ContainerdConfig config() {
        return containerd.config();
    }

    @Override
    public Path cdiDirectory() {
        return containerd.directory().resolve("cdi");
    }

    @Override
    String ociRuntime() {
        return OciRuntime.RUNC;
    }
}
