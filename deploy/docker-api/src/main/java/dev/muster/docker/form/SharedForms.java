package dev.muster.docker.form;

import dev.muster.api.Annotations;
import dev.muster.api.Driver;
import dev.muster.api.GenericResource;
import dev.muster.api.Platform;
import dev.muster.api.Resources;

/** The forms that several kinds of objects share. */
public final class SharedForms {
    static final Form<Annotations> NAMED =
            Form.of(Annotations.getDefaultInstance()).always("Name").always("Labels");

    /** The annotations of objects whose name is optional. */
    static final Form<Annotations> LABELLED =
            Form.of(Annotations.getDefaultInstance()).some("Name").always("Labels");

    static final Form<Driver> DRIVER =
            Form.of(Driver.getDefaultInstance()).some("Name").some("Options");

    public static final Form<Platform> PLATFORM =
            Form.of(Platform.getDefaultInstance()).some("Architecture").some("OS");

    public static final Form<GenericResource> GENERIC_RESOURCE = Form.of(GenericResource.getDefaultInstance())
            .group(
                    "NamedResourceSpec",
                    GenericResource::hasNamed,
                    Form.of(GenericResource.getDefaultInstance()).always("Kind").always("Value", "named"))
            .group(
                    "DiscreteResourceSpec",
                    resource -> !resource.hasNamed(),
                    Form.of(GenericResource.getDefaultInstance()).always("Kind").always("Value", "discrete"));

    public static final Form<Resources> RESOURCES = Form.of(Resources.getDefaultInstance())
            .some("NanoCPUs")
            .some("MemoryBytes")
            .some("GenericResources", "generic", GENERIC_RESOURCE);

    private SharedForms() {}
}
