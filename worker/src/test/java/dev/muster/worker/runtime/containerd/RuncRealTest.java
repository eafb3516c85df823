package dev.muster.worker.runtime.containerd;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("kernel")
class RuncRealTest extends ContainerdRuntimeRealTest implements CdiContract {

    @Override
    public Path cdiDirectory() {
        return containerd.directory().resolve("cdi");
    }

    @Override
    String ociRuntime() {
        return OciRuntime.RUNC;
    }
}
