package dev.muster.data;

/** The commands with which a user manages a service. */
enum Way {
    MUSTER_SERVICE("muster", "ms"),
    MUSTER_STACK("muster", "mk"),
    DOCKER_SERVICE("docker", "ds"),
    DOCKER_STACK("docker", "dk");

    final String client;

    /** Of the services' names, and so the name of the stack. */
    final String prefix;

    Way(String client, String prefix) {
        this.client = client;
        this.prefix = prefix;
    }

    boolean isStack() {
        return this == MUSTER_STACK || this == DOCKER_STACK;
    }
}
