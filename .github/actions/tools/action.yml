name: Tools
description: Installs the JDK and micromamba. The project's scripts install everything else.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    # The scripts and their tests look for it there.
    - run: sudo ln -s "$JAVA_HOME" /usr/lib/jvm/setup-java
      shell: bash
    # It sets MAMBA_EXE.
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
